// The page's language. It is set once, before any text is shown; a change reloads the page.
export const locale = {
  language: 'en',
  // With the reader's region, such as `de-CH`, for dates and numbers.
  tag: 'en',
};

// `preferred` are the browser's languages.
export function setLocale(language: string, preferred: readonly string[]): void {
  // Browsers in other languages list US English too, but their readers expect the day first.
  const isFallback = language === 'en' && !preferred[0]?.startsWith('en');
  const isRegional = (tag: string): boolean =>
    /^([a-z]+)-(?:[A-Z]{2}|\d{3})$/i.exec(tag)?.[1] === language;
  locale.language = language;
  locale.tag = isFallback ? 'en-GB' : (preferred.find(isRegional) ?? language);
}
