// The transport beneath `http.ts`: CSRF, idempotency keys, retries and errors.
import { ApiError, cookie, errorOf, settled } from '../../api/client.ts';
import { freshId } from '../../api/id.ts';
import { isUnattended } from '../activity.ts';

// Two retries bridge a leader change or a dropped packet; a person should not wait longer unasked.
const RETRIES = 2;
const RETRY_FIRST_MS = 400;
const RETRY_MAX_MS = 4000;
const TIMEOUT_MS = 20_000;
// The server waits up to two minutes for a calendar provider, and 100 seconds for a language model.
const SLOW_PATHS =
  /^\/me\/availability\/calendar|\/answers\/[^/]+\/(ask|improved)$|^\/admin\/(llm|services)\/test$/;
const SLOW_TIMEOUT_MS = 125_000;

type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

// A version belongs to the response that it came with, and not to its URL. Reading a record again
// therefore never advances the version of a form that was filled earlier.
const versions = new WeakMap<object, string>();

export function versionOf(response: object): string | undefined {
  return versions.get(response);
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

function worthRetrying(error: ApiError): boolean {
  return (
    error.status === 0 ||
    error.code === 'cluster.no_leader' ||
    error.code === 'idempotency.in_flight'
  );
}

function sleep(ms: number): Promise<void> {
  return new Promise((done) => setTimeout(done, ms));
}
