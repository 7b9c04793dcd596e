// The attributes of an input for an email address. With `type="email"`, browsers send another
// domain than they show: `MAİL.org` becomes `xn--mail-swc.org`.

// Corrects letters as a list's preview does, while the user types, so that they see it.
function correct(event: Event & { currentTarget: HTMLInputElement }): void {
  const input = event.currentTarget;
  // An older account may have such characters in its address.
  if ((event instanceof InputEvent && event.isComposing) || input.autocomplete === 'username')
    return;
  const { value, selectionStart, selectionEnd } = input;
  const corrected = value
    .replace(/[！-～]/g, (wide) => wide.normalize('NFKC'))
    .replace(/[。｡]/g, '.')
    .replace(/İ|i\u0307/gi, 'i');
  if (corrected === value) return;
  input.value = corrected;
  input.setSelectionRange(selectionStart, selectionEnd);
  input.dispatchEvent(new Event('input'));
}

export const emailInput = {
  type: 'text',
  inputmode: 'email',
  spellcheck: false,
  autocapitalize: 'off',
  autocorrect: 'off',
  oninput: correct,
  oncompositionend: correct,
} as const;
