// Counts additions, so that the list of invited people follows the dialog.
export const additions = $state({ count: 0 });
