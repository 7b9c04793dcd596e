// Cuts an imported file's text to fit its place in the preview.
const LENGTH_MAX = { example: 28, title: 60, row: 120 };

export function shortened(text: string, place: keyof typeof LENGTH_MAX): string {
  return text.length > LENGTH_MAX[place] ? `${text.slice(0, LENGTH_MAX[place])}…` : text;
}
