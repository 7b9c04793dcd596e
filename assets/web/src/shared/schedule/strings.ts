// Text for changes of plan.
export const scheduleText = {
  badPlace: 'This link is incomplete. Paste it again, starting with “https”.',
  badZone: 'Choose a time zone from the list, or enter the nearest large city.',
};
