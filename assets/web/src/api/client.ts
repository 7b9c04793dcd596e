// What a request can throw, and the refusals that concern the whole page.
import type { FieldProblem, Problem } from './types.ts';
import { explain, explainCode } from '../lib/errors.ts';
import { errorText, t } from '#messages';

// What the server refused, or that it could not be reached (`status` 0, `code` 'offline').
// `message` and `fields` are ready to show.
export class ApiError extends Error {
  readonly status: number;
  readonly code: string;
  readonly key: Problem['key'];
  readonly requestId: string | undefined;
  readonly fields: FieldProblem[];
  readonly retryAfterMs: number | undefined;
  // The server refused a repeat, but has applied the first request.
  readonly wasApplied: boolean;
  // The write may have been applied, so no page may say that it failed.
  isUnconfirmed = false;

  constructor(problem: Problem, { message, fields } = explainCode(problem)) {
    super(message);
    this.status = problem.status;
    this.code = problem.code;
    this.key = problem.key;
    this.requestId = problem.request_id;
    this.fields = fields;
    this.retryAfterMs = problem.retry_after_ms;
    this.wasApplied = problem.applied === true;
  }

  // The same error for a write that may have been applied.
  unconfirmed(why: 'lost' | 'once' | 'applied'): ApiError {
    // A refusal's status and fields would make its caller say what was wrong.
    const status = this.status === 401 ? 401 : 200;
    const error = why === 'lost' ? this : new ApiError({ status, code: why, detail: '' });
    const namesCause = why === 'lost' && (this.key || this.status === 401 || this.status === 500);
    if (!namesCause) error.message = errorText.unconfirmed[why];
    error.isUnconfirmed = true;
    return error;
  }
}

let onSignedOut: () => void = () => undefined;
let onSetupNeeded: () => void = () => undefined;
let onFactorNeeded: () => void = () => undefined;

// The session store hangs itself in here; the client knows nothing of pages.
export function onRefusals(
  handlers: Record<'signedOut' | 'setupNeeded' | 'factorNeeded', () => void>,
): void {
  onSignedOut = handlers.signedOut;
  onSetupNeeded = handlers.setupNeeded;
  onFactorNeeded = handlers.factorNeeded;
}

// Text for a person, whatever was thrown.
export function saying(error: unknown): string {
  // A TypeError or SyntaxError is a bug, and its message is of no use on screen.
  const isOurs = error instanceof Error && error.name === 'Error' && error.message !== '';
  return isOurs ? error.message : t.errors.unknown;
}

export function isUnconfirmed(error: unknown): boolean {
  return error instanceof ApiError && error.isUnconfirmed;
}

// The same inside a sentence such as "It was not saved. {why}", unless that may be untrue.
export function sayingFailed(error: unknown, failed: (why: string) => string): string {
  return isUnconfirmed(error) ? saying(error) : failed(saying(error));
}

// Other conflicts have the same code, and whoever meets them can do something about them.
export function isHeld(error: unknown): boolean {
  return error instanceof ApiError && error.fields.some(({ field }) => field === 'legal_hold');
}

export async function errorOf(response: Response, request: string): Promise<ApiError> {
  const problem = (await response.json().catch(() => ({}))) as Partial<Problem>;
  const after = Number(response.headers.get('Retry-After'));
  const full: Problem = {
    ...problem,
    status: response.status,
    code: problem.code ?? (response.status === 413 ? 'input.too_large' : 'fault'),
    detail: problem.detail ?? '',
  };
  const id = problem.request_id ?? response.headers.get('X-Request-Id');
  if (id) full.request_id = id;
  if (full.key === 'second_factor_required') onFactorNeeded();
  if (after > 0) full.retry_after_ms ??= after * 1000;
  return new ApiError(full, await explain(full, request));
}

// The last word on an act: those refusals that concern the whole page are told to it.
export function settled(error: ApiError, path: string): ApiError {
  if (error.code === 'setup.needed') onSetupNeeded();
  // At the door a 401 only means a wrong password.
  if (error.status === 401 && path !== '/auth/login') onSignedOut();
  return error;
}

export function cookie(name: string): string | undefined {
  const pair = document.cookie.split('; ').find((entry) => entry.startsWith(`${name}=`));
  return pair ? decodeURIComponent(pair.slice(name.length + 1)) : undefined;
}
