// The page's language. It is set once, before any text is shown; a change reloads the page.
export const locale = {
  language: 'en',
  // With the reader's region, such as `de-CH`, for dates and numbers.
  tag: 'en',
};

// `preferred` are the browser's languages.
export function setLocale(language: string, preferred: readonly string[]): void {
  const regional = preferred.find(
    (tag) => /^([a-z]+)-[A-Za-z\d]{2,3}$/.exec(tag)?.[1] === language,
  );
  locale.language = language;
  // Most people whose browser names no English region expect the day first, and 24 hours.
  locale.tag = regional ?? (language === 'en' && preferred[0] !== 'en' ? 'en-GB' : language);
}
