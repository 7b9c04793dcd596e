// Picks a statement of an answer for the interviewer to say back: "I ran the help desk" gives "ran
// the help desk". It is the person's own words, with only the pronouns changed, or else nothing.
import { isHesitation } from './requestPhrases.ts';

// Verbs of work and study, which have the same form after "you". No list can name all that would
// hurt when it is said back, so every other verb is left alone.
const VERB =
  /^(led|lead|ran|run|built|build|wrote|taught|teach|sold|won|learnt|learned|grew|grown|studied|study|(work|train|mentor|coach|design|develop|launch|deliver|maintain|support|present|publish|research|volunteer|test|review|repair|install)(ed)?|(manag|organi[sz]|supervis|coordinat|improv|reduc|increas|creat|introduc|automat|optimi[sz]|analy[sz]|solv|resolv|prepar|graduat|complet|negotiat|speciali[sz])ed?|plan|planned)$/;
// With one of these, the answer tells of something that went wrong. Nothing of it is said back.
const TROUBLE =
  /\b(wrong|mistak|error|fail|fault|accident|injur|harm|hurt|kill|suicid|overdos|abus|assault|attack|punch|fight|fought|stole|steal|theft|fraud|illegal|police|court|drunk|drug|weapon|regret|asham|embarrass|sorry|breakdown|burn(t|ed)? ?out|dismiss|redundan|laid off|r[au]n (over|away|off|out|into))/i;
// What may follow "I am" or "I was": a role or an activity, and no judgement or feeling.
const ROLE = /^(responsible|studying|working|leading|running|teaching)$/;
// "I am a nurse at a clinic" names a role, and "I am a coward at heart" must not pass for one.
const WORKPLACE = /\b(at|on|in|for|with) (an?|the|\p{Lu})/u;
const ADVERB =
  /^(also|then|actually|really|just|currently|now|still|recently|eventually|finally|personally)$/;
// What may come before "I" in a clause that states a fact.
const OPENER =
  /^(and|but|so|then|well|yeah|now|today|currently|there|where|because|year|summer|ago)$/;
// Soon after one of these, a clause may be a wish, a condition or another person's words.
const UNREAL =
  /\b(if|unless|wish|imagine|suppose|say|says|said|told|thought|thinks|claimed|pretend\w*|not|never|maybe)\b|n['’]t\b/i;
const UNREAL_WORDS = 10;
// Not to be said aloud in a room where others may listen.
const PRIVATE =
  /\b(pregnan|baby|matern|divorc|wife|husband|partner|boyfriend|girlfriend|mother|father|mum|mom|dad|son\b|daughter|my (child|kid|parent|family)|died|death|funeral|cancer|ill\b|illness|sick|diagnos|disab|depress|anxi|therap|adhd|autis|dyslex|addict|rehab|prison|jail|arrest|church|mosque|synagogue|temple|relig|gay\b|lesbian|visa|asylum|fired|sacked|debt|fuck|shit)/i;
// These begin another clause.
const BOUNDARY = /^(but|because|which|where|when|while|although|though)$/;
const SUBJECT = /^(i|we|it|they|he|she|then|so|that|i['’]\w+|it['’]s)$/;
// A statement that ends on one of these was cut off.
const DANGLING =
  /^(an?|the|to|of|in|on|at|for|with|from|by|as|about|into|and|or|so|that|this|my|our|his|her|their|some|very|really|is|was|were|be|have|had|like|called|what|how|who|kind|sort|up|out|going|doing|able|part|been|than|whole|more)$/;
// With one of these, the words are a false start, or mean nothing by themselves.
const UNCLEAR =
  /^(i|im|i['’]\w+|very|you|your|it|them|him|her|this|that|these|those|like|things?|stuff|something|kinda|basically|am|was|bit|little|bad|terrible|lazy|person)$/;
// A word or a figure, without a transcriber's mark and not broken off.
const PLAIN = /^[$£€]?[\p{L}\p{N}]+(['’,.-][\p{L}\p{N}]+)*[%+]?$/u;
const PRONOUNS = new Map([
  ['my', 'your'],
  ['our', 'your'],
  ['me', 'you'],
  ['us', 'you'],
  ['we', 'you'],
  ['myself', 'yourself'],
  ['ourselves', 'yourselves'],
]);

// Fewer words say too little, and more take too long to say.
const WORDS_MIN = 4;
const WORDS_MAX = 12;

const bare = (word = ''): string => word.replace(/[.,;:!]+$/, '');
const lower = (word = ''): string => bare(word).toLowerCase();

// The most specific statement, or the later of two. Empty if none can be said back safely.
export function statementOf(answer: string): string {
  if (TROUBLE.test(answer) || PRIVATE.test(answer)) return '';

  const sentences = answer
    .replace(/, (you know|like),/g, '')
    .replace(/([.?!])\s+/g, '$1\n')
    .split('\n');
  const statements = sentences
    .filter((sentence) => !/["“”?]/.test(sentence))
    .flatMap((sentence) => {
      const words = sentence
        .replace(/\bI['’]m\b/g, 'I am')
        .replace(/\bI['’]ve\b/g, 'I have')
        .split(/\s+/);
      const said = words.filter((word) => word && !isHesitation(lower(word)));
      // A hesitation leaves a comma in the middle of a clause.
      const fluent = said.map((word) =>
        DANGLING.test(lower(word)) ? word.replace(/,$/, '') : word,
      );
      return fluent.map((_, at) => statementAt(fluent, at));
    });

  const best = statements.reduce((a, b) => (b.length > 0 && weight(b) >= weight(a) ? b : a), []);
  return best.map((word) => PRONOUNS.get(word) ?? word).join(' ');
}

// The words after the "I" at this place, up to the end of their clause.
function statementAt(words: readonly string[], at: number): string[] {
  const previous = words[at - 1];
  const isApart = previous === undefined || /[,;:]$/.test(previous) || OPENER.test(lower(previous));
  if (words[at] !== 'I' || !isApart) return [];

  if (UNREAL.test(words.slice(Math.max(0, at - UNREAL_WORDS), at).join(' '))) return [];

  const rest = words.slice(at + 1, at + WORDS_MAX + 4);
  if (ADVERB.test(rest[0] ?? '')) rest.shift();
  const [first = '', second = ''] = rest.filter((word) => !ADVERB.test(word));
  const verb = first === 'have' ? second : first;
  const isJob = first === 'am' && /^an?$/.test(second) && WORKPLACE.test(rest.join(' '));
  const isRole = isJob || ((first === 'am' || first === 'was') && ROLE.test(second));
  if (isRole) rest[0] = first === 'am' ? 'are' : 'were';
  else if (!VERB.test(verb)) return [];

  const end = rest.findIndex((word, n) => {
    const [next, after] = [lower(rest[n + 1]), lower(rest[n + 2])];
    const isJoined = (next === 'and' || next === 'so') && SUBJECT.test(after);
    return word !== bare(word) || BOUNDARY.test(next) || isJoined;
  });
  const clause = rest.slice(0, end + 1).map(bare);
  const isWhole =
    clause.length >= WORDS_MIN &&
    clause.length <= WORDS_MAX &&
    !DANGLING.test(lower(clause.at(-1)));
  const isPlain = (word: string, n: number): boolean =>
    PLAIN.test(word) && !UNCLEAR.test(word.toLowerCase()) && word !== clause[n - 1];
  return isWhole && clause.every(isPlain) ? clause : [];
}

// Long words, names and figures make a statement specific.
function weight(words: readonly string[]): number {
  return words.filter((word) => word.length > 4 || /^[\p{Lu}\p{N}$£€]/u.test(word)).length;
}
