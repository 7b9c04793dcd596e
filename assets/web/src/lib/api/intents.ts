// One idempotency key for each thing that a person meant to do. A write whose outcome is unknown
// keeps its key, so that the same request from a later press of the button is not applied twice.
import { freshId } from '../../api/id.ts';
import { inputCount } from '../activity.ts';

// More than the requests of the largest bulk action.
const KEPT_MAX = 500;
// A write that starts within this time after another, without input between them, is its next step.
const STEP_GAP_MS = 5000;

export interface Write {
  method: string;
  path: string;
  body?: unknown;
  headers?: Record<string, string> | undefined;
}

export interface Intent {
  write: Write;
  key: string;
  // Equal for equal requests.
  id: string;
  // The action that it belongs to: all writes that one click or key press caused.
  action: number;
  isRepeat: boolean;
  // It was applied, and is kept only for a later step of its action.
  isStep?: boolean;
  // A later action may have reversed it, so its key ends with that action.
  isOutdated?: boolean;
}

export type Outcome = 'applied' | 'refused' | 'unknown';

const kept = new Map<string, Intent>();
// The applied writes of this action. If a later step gets no answer, a repeat starts with these.
let steps: Intent[] = [];
let action = 0;
let running = 0;
let last = { inputs: -1, at: 0 };

// Every intent must be passed to `finish`.
export function begin(write: Write): Intent {
  if (running === 0 && inputCount() !== last.inputs) {
    action += 1;
    steps = [];
    forget(({ isOutdated }) => isOutdated === true);
  }
  if (running === 0 && Date.now() - last.at > STEP_GAP_MS) steps = [];
  running += 1;

  const id = JSON.stringify([write.method, write.path, versionIn(write), contentOf(write.body)]);
  const earlier = kept.get(id);
  const key = write.headers?.['Idempotency-Key'] ?? earlier?.key ?? freshId();
  return { write, key, id, action, isRepeat: key === earlier?.key };
}

// For a lost response while retries go on: the dialog can be closed and sent again meanwhile.
export function keep(intent: Intent): void {
  kept.set(intent.id, intent);
  for (const id of [...kept.keys()].slice(0, -KEPT_MAX)) kept.delete(id);
}

export function finish(intent: Intent, outcome: Outcome): void {
  running -= 1;
  last = { inputs: inputCount(), at: Date.now() };
  const earlier = kept.get(intent.id);
  if (earlier?.key === intent.key) kept.delete(intent.id);
  if (earlier && !earlier.isStep && outcome !== 'unknown') {
    forget((one) => one.isStep === true && one.action === earlier.action);
  }
  if (outcome === 'refused') return;

  if (!intent.isRepeat) outdateOthers(intent, outcome);
  if (outcome === 'unknown') {
    for (const one of [...steps, intent]) keep(one);
  } else if (intent.write.method === 'POST') {
    steps = [...steps, { ...intent, isStep: true }].slice(-KEPT_MAX);
  }
}

// Whether the person's last action has an unknown outcome, so that the page may show its effect.
export function isLastActionUnconfirmed(path = ''): boolean {
  return [...kept.values()].some((one) => one.action === action && one.write.path.startsWith(path));
}

// The unconfirmed writes that were based on the same version of the same record as this one.
export function rivalsOf({ write, id }: Intent): Intent[] {
  const version = versionIn(write);
  return [...kept.values()].filter(
    (one) => one.id !== id && one.write.path === write.path && versionIn(one.write) === version,
  );
}

// After "close, reopen", closing again is a new intent, and must not get the first one's result.
function outdateOthers({ write, action: current }: Intent, outcome: Outcome): void {
  // Of several saves from one version only one can be applied, and any of them may be that one.
  const isReplaced = (one: Intent): boolean => outcome === 'applied' || !versionIn(one.write);
  if (write.method !== 'POST') forget((one) => one.write.path === write.path && isReplaced(one));

  // An autosave of another record reverses nothing.
  const isSave = write.method === 'PUT' || write.method === 'PATCH';
  for (const one of kept.values()) {
    const isRelated = !isSave || recordOf(one.write) === recordOf(write);
    if (one.action < current && isRelated && isReplaced(one)) one.isOutdated = true;
  }
}

function forget(matches: (intent: Intent) => boolean): void {
  for (const one of kept.values()) if (matches(one)) kept.delete(one.id);
}

function versionIn({ headers }: Write): string | undefined {
  return headers?.['If-Match'];
}

// Such as `/positions/ID`.
function recordOf({ path }: Write): string {
  return path.split(/[/?]/, 3).join('/');
}

// The server refuses a key that comes again with another file of the same name and size.
function contentOf(body: unknown): unknown {
  if (!(body instanceof FormData)) return body;
  return [...body].map(([name, part]) =>
    typeof part === 'string' ? [name, part] : [name, part.name, part.size],
  );
}
