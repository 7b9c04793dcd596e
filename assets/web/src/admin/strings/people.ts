// Screen text for coaches and group members on the People page.

export const peopleText = {
  coach: 'Coach',
  mayCoach: 'May coach groups',
  mayCoachAbout: 'Creates groups and reads what their members hand in. It gives no hiring rights.',
  alsoHires: 'This role has hiring rights. For someone who only coaches, choose Candidate.',
  losesGroups: 'They will lose access to their groups. You can hand those over under Groups.',
  coachesUnknown: 'The coaches could not be loaded. Reload the page to change who may coach.',
  selfRegistered: 'Joined by link',
  typedAbout: (email: string): string =>
    `They sign in as ${email}. Enter it here only if you know that it is theirs.`,
};
