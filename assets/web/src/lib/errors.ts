// Turns the server's error responses and socket refusals into the app's own text.
import type { FieldProblem, Problem } from '../api/types.ts';
import { errorText as text } from '#messages';
import { lookUp, plain } from './names.ts';

export interface Explanation {
  message: string;
  fields: FieldProblem[];
}

const GATEWAY_STATUSES = [502, 503, 504];

// `request` is `METHOD /path`, relative to the API's root, or `SOCKET frame-type`.
export function explain(problem: Problem, request: string): Explanation {
  const { code, status, detail } = problem;
  const isConflict = code === 'conflict.state';
  const fields = (problem.errors ?? []).map(({ field, detail }) => ({
    field,
    detail: (isConflict ? lookUp(text.byConflictingField, field) : undefined) ?? asSentence(detail),
  }));
  if (fields.length > 0 && code !== 'input.unknown_field') {
    const sentences = fields.map((one) => (isConflict ? one.detail : labelled(one)));
    return { message: sentences.join(' '), fields };
  }
  // Only the server knows what is wrong inside a file, such as a scan without text.
  if (code === 'input.unreadable' && detail !== '') {
    return { message: `${text.unreadable} ${asSentence(detail)}`, fields };
  }
  const fallback = GATEWAY_STATUSES.includes(status) ? text.gateway : text.unexpected;
  return { message: forRequest(code, request) ?? lookUp(text.byCode, code) ?? fallback, fields };
}

// A refused socket frame names no fields, so the detail of a validation error is passed on.
export function explainFrame(code: string, detail: string, frameType = ''): string {
  if (code === 'input.invalid' && detail !== '') return `${text.invalid} ${asSentence(detail)}`;
  return explain({ status: 0, code, detail }, `SOCKET ${frameType}`).message;
}

// Validation details arrive as fragments such as "must be at least 1".
export function asSentence(detail: string): string {
  const fragment = detail.trim();
  if (fragment === '') return '';
  const lacksSubject = /^(must|is|has|needs|cannot|contains) /.test(fragment);
  const start = lacksSubject ? `This ${fragment}` : fragment;
  // An identifier such as `time_zone` keeps its spelling.
  const whole = start.replace(/^\p{Ll}(?=[\p{L}-]*([\s,:;]|$))/u, (first) => first.toUpperCase());
  return /[.!?…]$/.test(whole) ? whole : `${whole}.`;
}

function labelled({ field, detail }: FieldProblem): string {
  const name =
    field
      .split('.')
      .at(-1)
      ?.replace(/\[\d+\]/g, '') ?? '';
  return name === '' ? detail : `${lookUp(text.fieldLabels, name) ?? plain(name)}: ${detail}`;
}

function forRequest(code: string, request: string): string | undefined {
  const segments = request.replace(/\?.*/, '').split('/');
  const matches = (pattern: string): boolean => {
    const wanted = pattern.split('/');
    return (
      wanted.length === segments.length &&
      wanted.every((segment, n) => segment === '*' || segment === segments[n])
    );
  };
  return Object.entries(lookUp<Record<string, string>>(text.byRequest, code) ?? {}).find(
    ([pattern]) => matches(pattern),
  )?.[1];
}
