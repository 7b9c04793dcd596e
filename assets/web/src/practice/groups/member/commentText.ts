// Screen text for a coach's comment, which members and coaches both see.
export const commentText = {
  you: 'You',
  formerCoach: 'A former coach',
  on: (quote: string): string => `on “${quote}”`,
  grade: 'Grade:',
};
