// Orders a browser's voices by how natural they sound. The API has no field for that, so names and
// identifiers decide.

export type Voice = Pick<
  SpeechSynthesisVoice,
  'name' | 'lang' | 'voiceURI' | 'localService' | 'default'
>;

const anyOf = (names: string): RegExp =>
  new RegExp(`(^|\\.)(${names.trim().split(/,\s*/).join('|')})($|\\.| \\()`, 'i');

// Apple's sound effects and character voices, by name and by identifier.
const NOVELTY = anyOf(`Albert, Bad ?News, Bahh, Bells, Boing, Bubbles, Cellos, Deranged, Good ?News,
  Hysterical, Jester, (Pipe )?Organ, Princess, Superstar, Trinoids, Whisper, Wobble, Zarvox,
  Eloquence, Eddy, Flo, Grandma, Grandpa, Reed, Rocko, Sandy, Shelley, Fred, Junior, Kathy, Ralph`);
const APPLE = anyOf(`Samantha, Daniel, Karen, Moira, Tessa, Rishi, Alex, Ava, Zoe, Allison, Nicky,
  Joelle, Noelle, Susan, Evan, Nathan, Tom, Aaron, Kate, Stephanie, Serena, Martha, Jamie, Oliver,
  Arthur, Matilda, Catherine, Lee, Gordon, Aman, Tara, Isha, Sangeeta, Veena, Fiona`);
const UNKNOWN = 1;
// The first match decides.
const QUALITY: readonly [RegExp, number][] = [
  [/premium|natural|neural/i, 5],
  [/enhanced|siri|piper/i, 4],
  [/espeak|speechd:English/i, 0],
  [/^Microsoft .* Desktop|^Chrome OS/, 2],
  [/^(Microsoft|Google|Android)|com\.apple\.(voice|ttsbundle)/, 3],
  [APPLE, 3],
];

// Android writes en_GB, or eng-GBR-f00 in Firefox.
export function languageOf(voice: Pick<Voice, 'lang'>): string {
  const [language = '', region] = voice.lang.toLowerCase().split(/[-_]/);
  const base = language === 'eng' ? 'en' : language;
  return region
    ? `${base}-${/^\d/.test(region) ? region : region.slice(0, 2).toUpperCase()}`
    : base;
}

// Stands for the server's voice among the device's.
export const INSTALLED_VOICE_ID = 'installed';

// Neither name nor URI is unique in every browser.
export const voiceId = ({ voiceURI, name, lang }: Voice): string => `${voiceURI}|${name}|${lang}`;

export const isEnglish = (voice: Voice): boolean => /^en(-|$)/.test(languageOf(voice));

// The voices worth offering, best first. An online voice would send the questions, which can quote
// a CV, to its vendor. `languages` are the person's, in their order of preference.
export function rankVoices<V extends Voice>(all: readonly V[], languages: readonly string[]): V[] {
  const accents = [...languages.map((lang) => languageOf({ lang })), 'en-US', 'en-GB'];
  const accent = (voice: V): number => [...accents, languageOf(voice)].indexOf(languageOf(voice));
  // Chrome on a Mac translates the names of novelty voices, and gives no identifier.
  const hidesNovelty = all.some((one) => one.voiceURI === one.name && /^Zarvox/.test(one.name));
  const ranked = all
    .filter((voice) => voice.localService && isEnglish(voice) && !matches(voice, NOVELTY))
    // Linux lists each eSpeak voice in about a hundred variants, such as "English+Demonic".
    .filter((voice) => !/\+/.test(voice.name))
    .filter((voice) => !hidesNovelty || quality(voice) !== UNKNOWN)
    // The default only breaks ties, because Safari marks every voice as the default.
    .sort((a, b) => quality(b) - quality(a) || accent(a) - accent(b) || +b.default - +a.default);
  return ranked.filter(
    (voice) =>
      voice === ranked.find(({ name, lang }) => name === voice.name && lang === voice.lang),
  );
}

function matches(voice: Voice, pattern: RegExp): boolean {
  return pattern.test(voice.name) || pattern.test(voice.voiceURI);
}

function quality(voice: Voice): number {
  return QUALITY.find(([pattern]) => matches(voice, pattern))?.[1] ?? UNKNOWN;
}

export type Platform = 'apple' | 'windows' | 'android' | 'linux' | 'other';

export function platformOf(userAgent: string): Platform {
  if (userAgent.includes('Android')) return 'android';
  if (/Macintosh|iPhone|iPad/.test(userAgent)) return 'apple';
  if (userAgent.includes('Windows')) return 'windows';
  return userAgent.includes('Linux') ? 'linux' : 'other';
}
