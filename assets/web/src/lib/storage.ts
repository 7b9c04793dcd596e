// The one store for drafts and preferences in the browser. Storage may be blocked, full or damaged:
// a read then finds nothing and a write returns false. Released keys and formats never change.

export type Backend = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;

// One JSON value. Writing null removes it.
export interface Slot<Value> {
  read(): Value | null;
  write(value: Value | null): boolean;
}

export class Store {
  // A function, because a browser that blocks storage throws when it is named.
  private readonly backend: () => Backend;
  private readonly prefix: string;

  constructor(backend: () => Backend, prefix = '') {
    this.backend = backend;
    this.prefix = prefix;
  }

  // Empty if there is none.
  read(name: string): string {
    try {
      return this.backend().getItem(this.prefix + name) ?? '';
    } catch {
      return '';
    }
  }

  // No text removes the entry.
  write(name: string, text: string | null | undefined): boolean {
    try {
      if (text) this.backend().setItem(this.prefix + name, text);
      else this.backend().removeItem(this.prefix + name);
      return true;
    } catch {
      return false;
    }
  }

  slot<Value>(name: string): Slot<Value> {
    return {
      read: () => {
        try {
          return JSON.parse(this.read(name) || 'null') as Value | null;
        } catch {
          return null;
        }
      },
      write: (value) => this.write(name, value === null ? null : JSON.stringify(value)),
    };
  }
}

// Shared by all tabs, and kept when the browser closes.
export const deviceStore = new Store(() => localStorage);

// Survives a reload and ends with the tab: for what no other tab, or no later user, should find.
export const tabStore = new Store(() => sessionStorage);

// False after signing out, when a save that was still under way would bring its draft back.
let keepsDrafts = true;

// The unsent text of one interview, kit or person, on this device.
export class Drafts extends Store {
  constructor(scope: string, backend?: Backend) {
    super(() => backend ?? localStorage, `greenroom.draft.${scope}.`);
  }

  override write(name: string, text: string | null | undefined): boolean {
    return keepsDrafts && super.write(name, text);
  }
}

// Removes all that this device keeps about something that was deleted.
export function forgetAbout(id: string): void {
  try {
    for (const key of Object.keys(localStorage)) {
      if (key.split('.').includes(id)) localStorage.removeItem(key);
    }
  } catch {
    // Storage is blocked, so it holds nothing.
  }
}

// What belongs to the device, not to the person who is signed in.
const PREFERENCES =
  /^greenroom\.(theme|keys|demo-\w+|aloud|voice|live-feedback|model-\w+|call\.\w+)$/;

// The keys of unsent work, and among them those that only hold choices.
const WORK = /^(greenroom\.(draft|outbox|pad|decision|settings)\.|apply )/;
const CHOICES = /\.(style|question-origins)$|\.draft\.recording\./;

function personalEntries(): { storage: Storage; key: string; value: string }[] {
  try {
    return [localStorage, sessionStorage].flatMap((storage) =>
      Object.keys(storage)
        .filter((key) => !PREFERENCES.test(key))
        .map((key) => ({ storage, key, value: storage.getItem(key) ?? '' })),
    );
  } catch {
    // Storage is blocked, so it holds nothing.
    return [];
  }
}

export function hasDrafts(): boolean {
  return personalEntries().some(
    ({ key, value }) => WORK.test(key) && !CHOICES.test(key) && /[^\s{}[\]]/.test(value),
  );
}

// Whether a draft is this text, or has it as a JSON string.
export function isStored(text: string): boolean {
  const quoted = JSON.stringify(text);
  return personalEntries().some(({ value }) => value === text || value.includes(quoted));
}

// Removes all drafts and other traces of a person who has signed out or was erased.
export function forgetPerson(): void {
  keepsDrafts = false;
  for (const { storage, key } of personalEntries()) storage.removeItem(key);
}

export function allowDrafts(): void {
  keepsDrafts = true;
}
