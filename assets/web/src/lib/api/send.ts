// The transport beneath `http.ts` and `upload.ts`. It repeats a request whose response was lost,
// under the same idempotency key, and says so if the outcome of a write stays unknown.
import { ApiError, cookie, errorOf, settled } from '../../api/client.ts';
import { freshId } from '../../api/id.ts';
import { isUnattended } from '../activity.ts';
import { begin, finish, type Intent, keep, type Outcome, rivalsOf, type Write } from './intents.ts';
import { isOnlyOnce, isSlow, storesNothing } from './routeKinds.ts';

// Two retries bridge a leader change or a dropped packet; a person should not wait longer unasked.
const RETRIES = 2;
const RETRY_FIRST_MS = 400;
const RETRY_MAX_MS = 4000;
const TIMEOUT_MS = 20_000;
// The server waits up to two minutes for a calendar provider, and 100 seconds for a language model.
const SLOW_TIMEOUT_MS = 125_000;
// An autosave adds one with each try during an outage, and only the first can have arrived unseen.
const RIVALS_MAX = 4;

export interface Sending {
  body?: unknown;
  headers?: Record<string, string> | undefined;
  read?: (text: string) => unknown;
  // Replaces `fetch`, and its time limit.
  carry?: (url: string, init: RequestInit) => Promise<Response>;
}

type Call = Write & Sending;

// A version belongs to the response that it came with, and not to its URL. Reading a record again
// therefore never advances the version of a form that was filled earlier.
const versions = new WeakMap<object, string>();

export function versionOf(response: object): string | undefined {
  return versions.get(response);
}

export async function send<T>(method: string, path: string, sending: Sending = {}): Promise<T> {
  const call = { ...sending, method, path };
  try {
    const key = method === 'GET' ? undefined : freshId();
    const { value, version } = await (storesNothing(call) ? withRetries(call, key) : write(call));
    if (version && typeof value === 'object' && value) versions.set(value, version);
    return value as T;
  } catch (error) {
    throw error instanceof ApiError ? settled(error, path) : error;
  }
}

interface Reply {
  value: unknown;
  version: string | null;
}

async function write(given: Call): Promise<Reply> {
  // The caller may go on editing its object, and a repeat must send the same bytes.
  const isJson = given.body !== undefined && !(given.body instanceof FormData);
  const call = isJson
    ? { ...given, body: JSON.parse(JSON.stringify(given.body)) as unknown }
    : given;
  const intent = begin(call);
  let outcome: Outcome = 'applied';
  let wasLost = intent.isRepeat;
  let wasOnline = intent.isRepeat || !isOffline();

  function noteLoss(): void {
    wasLost = true;
    wasOnline ||= !isOffline();
    keep(intent);
  }

  try {
    // No result is stored for these, so that an erased account leaves none behind.
    const key = isOnlyOnce(call) ? undefined : intent.key;
    return await withRetries(call, key, noteLoss).catch(async (error: unknown) => {
      const version =
        error instanceof ApiError && error.status === 412 && (await ownVersion(intent));
      if (!version) throw error;
      return withRetries(
        { ...call, headers: { ...call.headers, 'If-Match': version } },
        key,
        noteLoss,
      );
    });
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    if (error.wasApplied) throw error.unconfirmed('applied');

    outcome = wasLost && !isConclusive(error) ? 'unknown' : 'refused';
    if (outcome === 'unknown' && wasOnline) throw error.unconfirmed('lost');
    throw wasLost && wasOnline && isOnlyOnce(call) ? error.unconfirmed('once') : error;
  } finally {
    finish(intent, outcome);
  }
}

// The version that an unconfirmed save of this page made, if that is why a later one is stale.
// Repeating the earlier save changes nothing, because it is based on the same stale version.
async function ownVersion(intent: Intent): Promise<string | null> {
  for (const rival of rivalsOf(intent).slice(0, RIVALS_MAX)) {
    try {
      return (await withRetries(rival.write, rival.key)).version;
    } catch (error) {
      if (!(error instanceof ApiError) || !isConclusive(error)) throw error;
    }
  }
  return null;
}

async function withRetries(call: Call, key?: string, onlost?: () => void): Promise<Reply> {
  for (let attempt = 0; ; attempt += 1) {
    try {
      return await once(call, key);
    } catch (error) {
      if (!(error instanceof ApiError) || !mayHaveArrived(error)) throw error;
      onlost?.();
      // A fault of the server itself would only happen again.
      if (attempt >= RETRIES || error.status === 500) throw error;
      const wait = Math.min(error.retryAfterMs ?? RETRY_FIRST_MS * 2 ** attempt, RETRY_MAX_MS);
      await new Promise((resolve) => setTimeout(resolve, wait));
    }
  }
}

async function once(call: Call, key: string | undefined): Promise<Reply> {
  const { method, path, body, read = (text): unknown => JSON.parse(text) } = call;
  const headers: Record<string, string> = { Accept: 'application/json', ...call.headers };
  if (method !== 'GET') headers['X-CSRF-Token'] = cookie('csrf') ?? '';
  if (key) headers['Idempotency-Key'] = key;
  // Polling must not keep an abandoned tab signed in.
  if (isUnattended()) headers['X-Background'] = '1';

  const init: RequestInit = { method, headers, credentials: 'same-origin', cache: 'no-store' };
  if (body instanceof FormData) {
    // The browser writes the type with the boundary that it chose.
    init.body = body;
  } else if (body !== undefined) {
    headers['Content-Type'] = 'application/json';
    init.body = JSON.stringify(body);
  }

  const url = `/api/v1${path}`;
  const signal = AbortSignal.timeout(
    method !== 'GET' && isSlow(path) ? SLOW_TIMEOUT_MS : TIMEOUT_MS,
  );
  const response = await (call.carry?.(url, init) ?? fetch(url, { ...init, signal })).catch(
    offline,
  );
  if (!response.ok) throw await errorOf(response, `${method} ${path}`);

  const text = await response.text().catch(offline);
  return { value: text ? read(text) : undefined, version: response.headers.get('ETag') };
}

function offline(): never {
  throw new ApiError({ status: 0, code: 'offline', detail: '' });
}

function isOffline(): boolean {
  return 'onLine' in navigator && !navigator.onLine;
}

// A response without a code of the API, such as a proxy's 502 or 504, has the code `fault` too.
function mayHaveArrived({ status, code }: ApiError): boolean {
  const isBroken = status === 0 || (status >= 500 && code === 'fault');
  return isBroken || code === 'cluster.no_leader' || code === 'idempotency.in_flight';
}

// Whether the server looked for the first result before it refused a repeat.
function isConclusive(error: ApiError): boolean {
  return !mayHaveArrived(error) && error.status !== 401 && error.status !== 429;
}
