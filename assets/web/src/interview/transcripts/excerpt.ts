// The start of a long line, cut after a word.
export function excerpt(text: string): string {
  return text.replace(/^(.{120}\S{0,20}).+/su, '$1…');
}
