// Saves that never overwrite what the user has not seen. Forms use this through `ui/editor`.
import { ApiError, isUnconfirmed } from '../../api/client.ts';
import { isEqual } from '../merge.ts';
import { versionOf } from './send.ts';

// An attempt is repeated only if another part of the record changed, which seldom happens twice.
const ATTEMPTS_MAX = 3;

// What a save with an unknown outcome was based on. A fresh read would take it for another's change.
const unconfirmedBases = new WeakMap<object, object>();

export type Precondition = Record<string, string>;

export interface Versioned<Stored, Values = unknown> {
  // Returns the response of the record's GET itself: a copy has no version.
  read: () => Promise<Stored>;
  // The part of the record that a save replaces.
  valuesOf: (stored: Stored) => Values;
}

// Whatever the body holds besides the edited values must come from `current`.
export type Write<Stored, Result> = (headers: Precondition, current: Stored) => Promise<Result>;

// The version is missing only if a proxy removed the header.
export function ifMatch(version: string | undefined): Precondition {
  return version ? { 'If-Match': version } : {};
}

export function isStale(error: unknown): boolean {
  return error instanceof ApiError && error.status === 412;
}

// Writes if the record still has the values in `seen`, and otherwise returns the newer record.
// A row of a list or a restored draft has no version, so the record is read and compared first.
export async function trySave<Stored extends object, Result>(
  seen: NoInfer<Stored>,
  { read, valuesOf }: Versioned<Stored>,
  write: Write<Stored, Result>,
): Promise<{ saved: Result } | { newer: Stored }> {
  const base = (unconfirmedBases.get(seen) ?? seen) as Stored;
  unconfirmedBases.delete(seen);
  let current = versionOf(base) ? base : await read();

  for (let attempt = 1; isEqual(valuesOf(current), valuesOf(seen)); attempt += 1) {
    try {
      return { saved: await write(ifMatch(versionOf(current)), current) };
    } catch (error) {
      if (isUnconfirmed(error)) unconfirmedBases.set(seen, current);
      if (!isStale(error) || attempt === ATTEMPTS_MAX) throw error;
    }
    current = await read();
  }
  return { newer: current };
}

// The same for a write without a form, such as Undo. It throws if the record has changed.
export async function saveUnchanged<Stored extends object, Result>(
  seen: NoInfer<Stored>,
  source: Versioned<Stored>,
  write: Write<Stored, Result>,
): Promise<Result> {
  const result = await trySave(seen, source, write);
  if ('saved' in result) return result.saved;

  throw new ApiError({ status: 412, code: 'precondition.failed', detail: '' });
}

// For an action that suits any version, such as setting a switch or adding one entry to a list.
export function saveOnLatest<Result>(
  read: () => Promise<object>,
  write: Write<object, Result>,
): Promise<Result> {
  return saveUnchanged<object, Result>({}, { read, valuesOf: () => null }, write);
}
