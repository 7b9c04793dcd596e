// Turns the server's error responses into the app's own text. Every page loads this module, so it
// has one text for each code, and loads the more specific ones when an error needs them.
import type { FieldProblem, Problem } from '../api/types.ts';
import { errorText as text } from '#messages';
import { lookUp } from './names.ts';

export interface Explanation {
  message: string;
  fields: FieldProblem[];
}

const GATEWAY_STATUSES = [502, 503, 504];
// Pages expect other reads to be refused, such as that of the session before signing in.
const HAS_OWN_TEXT = /^(?!GET )|\/(report|scorecards\/me|substitutes)(\?|$)/;
// On a stalled connection, a general text is better than a form that stays busy.
const LOAD_TIMEOUT_MS = 5000;

export function explainCode({ code, status, errors = [] }: Problem): Explanation {
  const fallback = GATEWAY_STATUSES.includes(status) ? text.gateway : text.unexpected;
  const message = lookUp(text.byCode, code) ?? fallback;
  const fields = errors.map((one) => ({ ...one, detail: message }));
  return { message, fields };
}

// `request` is `METHOD /path`, relative to the API's root.
export async function explain(problem: Problem, request = ''): Promise<Explanation> {
  const { errors, key, status } = problem;
  if (!errors && !key && (status >= 500 || !HAS_OWN_TEXT.test(request)))
    return explainCode(problem);
  const wording = await Promise.race([
    import('./requestErrors.ts').catch(() => null),
    new Promise<null>((resolve) => {
      AbortSignal.timeout(LOAD_TIMEOUT_MS).onabort = () => resolve(null);
    }),
  ]);
  return wording?.explainRequest(problem, request) ?? explainCode(problem);
}

// The server's English arrives as fragments such as "must be at least 1".
export function asSentence(detail: string): string {
  const fragment = detail.trim();
  if (fragment === '') return '';
  const lacksSubject = /^(must|is|has|needs|cannot|contains) /.test(fragment);
  const start = lacksSubject ? `This ${fragment}` : fragment;
  // An identifier such as `time_zone` keeps its spelling.
  const whole = start.replace(/^\p{Ll}(?=[\p{L}-]*([\s,:;]|$))/u, (first) => first.toUpperCase());
  return /[.!?…]$/.test(whole) ? whole : `${whole}.`;
}
