// German and French job titles say that they address all genders, which the law expects there.
const NOTE = /^\s*(\([mwdfhxi](?:\s?[/|]\s?[mwdfhxi]){1,3}\)|\(all genders\)|[HF]\/[FH]\b)/i;

// The title with the note that follows it in the ad, such as "(m/w/d)".
export function withGenderNote(title: string, ad: string): string {
  const note = title && NOTE.exec(ad.split(title, 2)[1] ?? '')?.[1];
  return note ? `${title} ${note}` : title;
}
