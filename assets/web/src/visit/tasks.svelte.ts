// What waits for whoever is signed in and hires: the header counts it, the first page lists it. It is
// read once a minute, while somebody looks at the page.
import { untrack } from 'svelte';
import { saying } from '../api/client.ts';
import { hiring, type Task } from '../api/hiring.ts';
import { browserShelf } from '../room/outbox.ts';
import { away, isLater, keepAway, keyOf, ordered } from './order.ts';

const READ_MS = 60_000;
// Whoever comes back to the page need not wait a minute; whoever flicks through tabs need not ask.
const AGAIN_MS = 20_000;

const shelf = browserShelf();

let items = $state.raw<readonly Task[]>([]);
let put = $state.raw<readonly string[]>([]);
let now = $state.raw(new Date());
let known = $state(false);
let more = $state(false);
let trouble = $state('');
const shown = $derived(
  ordered(
    items.filter((task) => !isPut(task)),
    now,
  ),
);

let watchers = 0;
let asked = 0;
let stop: () => void = () => undefined;

export const tasks = {
  // The most urgent first, without what was put away for today.
  get shown(): readonly Task[] {
    return shown;
  },
  // How many are put away.
  get put(): number {
    return items.filter(isPut).length;
  },
  // What is to be done today.
  get count(): number {
    return shown.filter((task) => !isLater(task, now)).length;
  },
  get now(): Date {
    return now;
  },
  get known(): boolean {
    return known;
  },
  // Whether the server has more than were read.
  get more(): boolean {
    return more;
  },
  get trouble(): string {
    return trouble;
  },
};

// For an effect or `onMount` of everything that shows them; the last one to leave ends it.
export function watchTasks(): () => void {
  watchers += 1;
  if (watchers === 1) untrack(begin);
  return () => {
    watchers -= 1;
    if (watchers === 0) untrack(end);
  };
}

export async function readTasks(): Promise<void> {
  const turn = (asked += 1);
  const before = now;
  now = new Date();
  if (now.toDateString() !== before.toDateString()) put = away(shelf, now);
  try {
    const page = await hiring.tasks();
    if (turn !== asked) return;
    [items, known, trouble, more] = [page.items, true, '', page.next !== null];
  } catch (error) {
    // What was known a minute ago is better than a fault in its place.
    if (turn === asked && !known) trouble = saying(error);
  }
}

export function putAway(task: Task): void {
  put = [...put, keyOf(task)];
  keepAway(shelf, now, put);
}

export function takeBack(): void {
  put = [];
  keepAway(shelf, now, put);
}

// Only a reminder can be put away; what is due by itself stays.
function isPut(task: Task): boolean {
  return task.remind && put.includes(keyOf(task));
}

function begin(): void {
  put = away(shelf, new Date());
  void readTasks();
  const look = (after: number): void => {
    const isDue = Date.now() - now.getTime() >= after;
    if (isDue && document.visibilityState === 'visible') void readTasks();
  };
  const timer = setInterval(() => look(0), READ_MS);
  const back = (): void => look(AGAIN_MS);
  document.addEventListener('visibilitychange', back);
  stop = () => {
    clearInterval(timer);
    document.removeEventListener('visibilitychange', back);
  };
}

// The next one may be somebody else.
function end(): void {
  stop();
  asked += 1;
  [items, known, trouble, more] = [[], false, '', false];
}
