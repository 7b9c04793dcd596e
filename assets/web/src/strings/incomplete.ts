// What a page says when it shows only part of a list.

export const incomplete = {
  tasks: 'There are more tasks than are shown. They appear as you finish these.',
  practices: (n: number): string =>
    `These are your newest ${n} practices. Older ones are listed on your first page.`,
  answers: (n: number): string => `Only your newest ${n} answers were compared.`,
  activations: (n: number): string =>
    `These are the newest ${n} changes. The audit log has all of them.`,
  agreement: 'Only the newest interviews are counted. Choose a shorter period to count all of it.',
  ownRatings: 'Only your newest interviews are counted.',
  receipts: 'Show older receipts',
} as const;
