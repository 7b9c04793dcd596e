// The signed-in person's tasks. The navigation counts them, and the Today page lists them.
import { untrack } from 'svelte';
import { saying } from '../../api/client.ts';
import { type InterviewTask, type Today, todayApi, type WaitingGroup } from '../api/today.ts';
import { browserShelf } from '../../room/outbox.ts';
import { readSnoozed, snoozeKey, storeSnoozed } from './snooze.ts';

const REFRESH_MS = 60_000;
const ITEMS = 20;
// The server's largest page.
const ITEMS_MAX = 200;
const storage = browserShelf();

class TodayState {
  all = $state.raw<Today | null>(null);
  problem = $state('');
  // When the list was read.
  now = $state(Date.now());
  limit = $state(ITEMS);
  snoozed = $state.raw<readonly string[]>([]);

  alerts = $derived(this.all?.alerts ?? []);
  upcoming = $derived(this.all?.upcoming ?? []);
  tasks = $derived(this.withoutSnoozed(this.all?.tasks));
  offers = $derived(this.all?.offers ?? []);
  // An offer and a missed call each have a task of their own.
  private readonly groups = $derived.by(() => {
    const { tasks = [], waiting = [] } = this.all ?? {};
    const toCall = tasks.flatMap((task) => (task.missed_at ? task.interview.candidates : []));
    return waiting.filter(({ stage, position_id, names, count }) => {
      if (stage === 'offer') return !this.offers.some((one) => one.position_id === position_id);
      return stage !== 'no_show' || names.filter((name) => toCall.includes(name)).length !== count;
    });
  });
  waiting = $derived(this.withoutSnoozed(this.groups));
  hires = $derived(this.all?.hires ?? []);
  closings = $derived(this.all?.closings ?? []);
  notTold = $derived(this.all?.not_told ?? []);
  mentions = $derived([...(this.all?.mentions ?? []), ...(this.all?.replies ?? [])]);
  certificate = $derived(this.all?.certificate ?? null);
  system = $derived(this.all?.system ?? []);
  passwordRequests = $derived(this.all?.password_requests ?? []);
  addressQuestions = $derived(this.all?.address_questions ?? []);
  sharedAccounts = $derived(this.all?.shared_accounts ?? []);
  groupsWithoutCoach = $derived(this.all?.groups_without_coach ?? []);
  missingEntries = $derived(this.all?.missing_entries ?? 0);
  // The tasks that an admin does on the People page.
  accountTaskCount = $derived(
    [this.passwordRequests, this.addressQuestions, this.sharedAccounts].flat().length +
      this.groupsWithoutCoach.length +
      (this.missingEntries > 0 ? 1 : 0),
  );
  choosesRetention = $derived(this.all?.choose_retention ?? false);
  retentionDue = $derived(this.all?.review_retention ?? null);
  count = $derived(
    [this.system, this.alerts, this.tasks, this.waiting, this.closings].flat().length +
      this.accountTaskCount +
      this.offers.length +
      this.hires.length +
      this.notTold.length +
      this.mentions.length +
      (this.choosesRetention ? 1 : 0) +
      (this.retentionDue === null ? 0 : 1) +
      (this.certificate ? 1 : 0),
  );
  canShowMore = $derived(this.limit < ITEMS_MAX);

  get snoozedCount(): number {
    const total = this.all ? this.all.tasks.length + this.groups.length : 0;
    return total - this.tasks.length - this.waiting.length;
  }

  setSnoozed(keys: readonly string[]): void {
    this.snoozed = keys;
    storeSnoozed(storage, Date.now(), keys);
  }

  showMore(): Promise<void> {
    this.limit = Math.min(this.limit * 4, ITEMS_MAX);
    return refreshToday();
  }

  private withoutSnoozed<Task extends InterviewTask | WaitingGroup>(tasks: Task[] = []): Task[] {
    return tasks.filter((task) => !this.snoozed.includes(snoozeKey(task)));
  }
}

export const today = new TodayState();
let watchers = 0;
let latest = 0;
let timer: ReturnType<typeof setInterval> | undefined;

export async function refreshToday(): Promise<void> {
  if (watchers === 0) return;
  const request = (latest += 1);
  // The navigation and the page ask at the same moment, and one request serves both.
  await Promise.resolve();
  if (request !== latest) return;
  try {
    const all = await todayApi.read(today.limit);
    if (request !== latest) return;
    today.all = all;
    today.now = Date.now();
    today.snoozed = readSnoozed(storage, Date.now());
    today.problem = '';
  } catch (error) {
    if (request === latest) today.problem = saying(error);
  }
}

function refreshIfVisible(): void {
  if (document.visibilityState === 'visible') void refreshToday();
}

// Keeps the list current until the returned function is called.
export function watchToday(): () => void {
  watchers += 1;
  if (watchers === 1) {
    timer = setInterval(refreshIfVisible, REFRESH_MS);
    document.addEventListener('visibilitychange', refreshIfVisible);
    void refreshToday();
  }
  return () => untrack(unwatch);
}

function unwatch(): void {
  watchers -= 1;
  if (watchers > 0) return;
  clearInterval(timer);
  document.removeEventListener('visibilitychange', refreshIfVisible);
  // Another person may sign in next.
  latest += 1;
  today.all = null;
  today.problem = '';
  today.limit = ITEMS;
}
