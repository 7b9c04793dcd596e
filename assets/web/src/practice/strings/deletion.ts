// Deleting a practice or an attempt.
export const deletionText = {
  more: 'More actions',
  final: 'You cannot undo this. Earlier backups of the server keep a copy until they are deleted.',
  ifHandedIn: 'If you handed it in, your coach loses it too, and their comments on it are deleted.',
  practice: {
    title: 'Delete this practice?',
    text: (title: string): string =>
      `“${title}” will be deleted with its answers and report, and its share links will stop ` +
      'working. Your cue notes stay.',
    handedIn:
      'You handed this in. Your coach will lose it, and it will no longer count as handed in.',
    comments: 'Your coach’s comments on it will be deleted too.',
    action: 'Delete practice',
    done: 'Practice deleted.',
  },
  attempt: {
    title: 'Delete this attempt?',
    text: (question: string): string =>
      `This answer to “${question}” will be deleted with its feedback and follow-up. Your other ` +
      'attempts stay.',
    effects:
      'A practice with no other answer is deleted too. If an earlier attempt takes this one’s ' +
      'place in a shared report, its links stop working.',
    handedIn:
      'You handed this practice in, so your coach will lose this answer too. If an earlier ' +
      'attempt takes its place, the hand-in is taken back, and you can hand it in again.',
    comments: 'Any comments of your coach on this answer will be deleted too.',
    action: 'Delete attempt',
    done: 'Attempt deleted.',
  },
};
