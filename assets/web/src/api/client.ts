// One door to the server: cookies, CSRF, idempotency keys, retries and problem documents in one
// place.
import type { FieldProblem, Problem } from './types.ts';
import { freshId } from './id.ts';
import { isUnattended } from '../lib/activity.ts';
import { explain, explainCode } from '../lib/errors.ts';
import { t } from '#messages';

// Two retries bridge a leader change or a dropped packet; a person should not wait longer unasked.
const RETRIES = 2;
const RETRY_FIRST_MS = 400;
const RETRY_MAX_MS = 4000;
const TIMEOUT_MS = 20_000;
// The server waits up to two minutes for a calendar provider, and 25 seconds for a language model.
const SLOW_PATHS = /^\/me\/availability\/calendar|\/answers\/[^/]+\/(ask|improved)$/;
const SLOW_TIMEOUT_MS = 125_000;

type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

// What the server refused, or that it could not be reached (`status` 0, `code` 'offline').
// `message` and `fields` are ready to show.
export class ApiError extends Error {
  readonly status: number;
  readonly code: string;
  readonly key: Problem['key'];
  readonly requestId: string | undefined;
  readonly fields: FieldProblem[];
  readonly retryAfterMs: number | undefined;

  constructor(problem: Problem, { message, fields } = explainCode(problem)) {
    super(message);
    this.status = problem.status;
    this.code = problem.code;
    this.key = problem.key;
    this.requestId = problem.request_id;
    this.fields = fields;
    this.retryAfterMs = problem.retry_after_ms;
  }
}

// A version belongs to the response that it came with, and not to its URL. Reading a record again
// therefore never advances the version of a form that was filled earlier.
const versions = new WeakMap<object, string>();

export function versionOf(response: object): string | undefined {
  return versions.get(response);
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

export function get<T>(path: string): Promise<T> {
  return send<T>('GET', path);
}

// The same for an answer that is no JSON.
export function getText(path: string): Promise<string> {
  return send<string>('GET', path, undefined, (text) => text);
}

export function post<T>(path: string, body: unknown = {}): Promise<T> {
  return send<T>('POST', path, body);
}

export function del(path: string): Promise<void> {
  return send<void>('DELETE', path);
}

// The same where the answer says what went.
export function remove<T>(path: string, body?: unknown): Promise<T> {
  return send<T>('DELETE', path, body);
}

// Text for a person, whatever was thrown.
export function saying(error: unknown): string {
  // A TypeError or SyntaxError is a bug, and its message is of no use on screen.
  const isOurs = error instanceof Error && error.name === 'Error' && error.message !== '';
  return isOurs ? error.message : t.errors.unknown;
}

// Other conflicts have the same code, and whoever meets them can do something about them.
export function isHeld(error: unknown): boolean {
  return error instanceof ApiError && error.fields.some(({ field }) => field === 'legal_hold');
}

export async function send<T>(
  method: Method,
  path: string,
  body?: unknown,
  read: (text: string) => unknown = (text) => JSON.parse(text),
  extra: Record<string, string> = {},
): Promise<T> {
  const headers: Record<string, string> = { Accept: 'application/json', ...extra };
  if (method !== 'GET') headers['X-CSRF-Token'] = cookie('csrf') ?? '';
  // Polling must not keep an abandoned tab signed in.
  if (isUnattended()) headers['X-Background'] = '1';
  // One key per act of the person: its retries below carry the same one, so that it happens once.
  if (method === 'POST') headers['Idempotency-Key'] ??= freshId();
  const init: RequestInit = { method, headers, credentials: 'same-origin', cache: 'no-store' };
  if (body instanceof FormData) {
    // The browser writes the type with the boundary that it chose.
    init.body = body;
  } else if (body !== undefined) {
    headers['Content-Type'] = 'application/json';
    init.body = JSON.stringify(body);
  }
  // PATCH and DELETE carry no key; repeating a PUT or a DELETE changes nothing more.
  const repeatable = method !== 'PATCH';
  for (let attempt = 0; ; attempt += 1) {
    try {
      return (await once(path, init, read)) as T;
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      if (!repeatable || attempt >= RETRIES || !worthRetrying(error)) throw settled(error, path);
      const wait = error.retryAfterMs ?? RETRY_FIRST_MS * 2 ** attempt;
      await sleep(Math.min(wait, RETRY_MAX_MS));
    }
  }
}

async function once(
  path: string,
  init: RequestInit,
  read: (text: string) => unknown,
): Promise<unknown> {
  let response: Response;
  try {
    const isSlow = init.method !== 'GET' && SLOW_PATHS.test(path);
    const signal = AbortSignal.timeout(isSlow ? SLOW_TIMEOUT_MS : TIMEOUT_MS);
    response = await fetch(`/api/v1${path}`, { ...init, signal });
  } catch {
    throw new ApiError({ status: 0, code: 'offline', detail: '' });
  }
  if (response.ok) {
    const text = await response.text().catch(() => {
      throw new ApiError({ status: 0, code: 'offline', detail: '' });
    });
    const result = text ? read(text) : undefined;
    const version = response.headers.get('ETag');
    if (version && typeof result === 'object' && result) versions.set(result, version);
    return result;
  }
  throw await errorOf(response, `${init.method} ${path}`);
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

function worthRetrying(error: ApiError): boolean {
  return (
    error.status === 0 ||
    error.code === 'cluster.no_leader' ||
    error.code === 'idempotency.in_flight'
  );
}

// The last word on an act: those refusals that concern the whole page are told to it.
function settled(error: ApiError, path: string): ApiError {
  if (error.code === 'setup.needed') onSetupNeeded();
  // At the door a 401 only means a wrong password.
  if (error.status === 401 && path !== '/auth/login') onSignedOut();
  return error;
}

export function cookie(name: string): string | undefined {
  const pair = document.cookie.split('; ').find((entry) => entry.startsWith(`${name}=`));
  return pair ? decodeURIComponent(pair.slice(name.length + 1)) : undefined;
}

function sleep(ms: number): Promise<void> {
  return new Promise((done) => setTimeout(done, ms));
}
