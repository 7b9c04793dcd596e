// Emails a position's candidates, or marks them as told, in batches that are safe to repeat.
import { http } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';
import { explainStale } from '../api/expectation.ts';
import type { EmailText } from '../api/mail.ts';
import type { Addressee, OnProgress } from './recipients.ts';

export type Recipient = Schemas['DecisionRecipient'];
type Recipients = Schemas['DecisionRecipientsResponse'];

type Purpose = Omit<Schemas['DecisionEmailsBody'], 'emails' | 'expected'>;

// The server's limit for one request.
const BATCH_SIZE = 50;

function batches<T>(items: readonly T[]): T[][] {
  const count = Math.ceil(items.length / BATCH_SIZE);
  return Array.from({ length: count }, (_, n) => items.slice(n * BATCH_SIZE, (n + 1) * BATCH_SIZE));
}

export class Mailing {
  readonly queued = new Set<string>();
  // Those of `queued` whose rejection goes out later.
  readonly held = new Set<string>();
  heldUntil = '';
  readonly marked = new Set<string>();
  // Those who got another email or decision after the dialog opened.
  readonly skipped = new Set<string>();
  isStopped = false;
  private readonly path: { id: string };
  private readonly loaded = new Map<string, Recipient>();
  // A request without a response, which the server may have applied.
  private unconfirmed: { people: string[]; purpose: Purpose } | null = null;
  private running: Promise<unknown> = Promise.resolve();

  constructor(position: string) {
    this.path = { id: position };
  }

  // Without `people`, it loads everyone who is rejected and not told.
  async load(people?: readonly string[]): Promise<Recipients> {
    const options = { path: this.path, query: { not_told: true } };
    const ids = people ?? (await http.get('/positions/{id}/pipeline/ids', options)).people;
    const [first = [], ...others] = batches(ids);
    const all = await this.read(first);
    for (const batch of others) all.items.push(...(await this.read(batch)).items);
    for (const one of all.items) this.loaded.set(one.person_id, one);
    return all;
  }

  send(
    people: Addressee[],
    message: EmailText,
    purpose: Purpose,
    onprogress: OnProgress,
  ): Promise<void> {
    return this.inBatches(people, onprogress, (ids) => this.sendBatch(ids, message, purpose));
  }

  mark(people: Addressee[], onprogress: OnProgress): Promise<void> {
    return this.inBatches(people, onprogress, async (ids) => {
      await this.setTold(ids, true);
      for (const id of ids) this.marked.add(id);
    });
  }

  // It also cancels the held emails.
  async unmark(): Promise<void> {
    for (const ids of batches([...this.marked, ...this.held])) await this.setTold(ids, false);
  }

  // Resolves once the current batch has ended.
  async stop(): Promise<void> {
    this.isStopped = true;
    await this.running.catch(() => undefined);
  }

  private async inBatches(
    people: Addressee[],
    onprogress: OnProgress,
    run: (ids: string[]) => Promise<void>,
  ): Promise<void> {
    const left = people.map((one) => one.person_id).filter((id) => !this.queued.has(id));
    let done = people.length - left.length;
    for (const ids of batches(left)) {
      if (this.isStopped) return;
      onprogress(done);
      await (this.running = run(ids));
      done += ids.length;
    }
  }

  // Reads the recipients again, because a colleague, another tab or a request whose response was
  // lost may have emailed them.
  private async sendBatch(ids: string[], message: EmailText, purpose: Purpose): Promise<void> {
    const current = await this.read(ids);
    const emails = [];
    for (const one of current.items) {
      const { person_id } = one;
      const before = this.loaded.get(person_id);
      const wasEmailed = one.sent[0]?.at !== before?.sent[0]?.at;
      const hasChanged =
        one.outcome !== before?.outcome || one.stage !== before.stage || (one.told && !before.told);
      if (wasEmailed && this.unconfirmed?.people.includes(person_id))
        this.record(person_id, this.unconfirmed.purpose);
      else if (wasEmailed || hasChanged) this.skipped.add(person_id);
      else emails.push({ person_id, ...message });
    }
    if (emails.length === 0) return;
    const people = emails.map((one) => one.person_id);
    this.unconfirmed = { people, purpose };
    // A former candidate has no stage to compare.
    const seen = current.items.flatMap(({ person_id, stage }) =>
      stage && people.includes(person_id) ? [{ person_id, stage }] : [],
    );
    const options = {
      path: this.path,
      body: { emails, ...purpose, ...(seen.length === people.length && { expected: seen }) },
    };
    await http.post('/positions/{id}/decision-emails', options).catch(async (error: unknown) => {
      throw await explainStale(error, this.path.id, seen);
    });
    this.unconfirmed = null;
    for (const id of people) this.record(id, purpose);
  }

  private record(id: string, { send_at }: Purpose): void {
    this.queued.add(id);
    if (!send_at) return;

    this.held.add(id);
    this.heldUntil = send_at;
  }

  private read(ids: readonly string[]): Promise<Recipients> {
    const query = { people: ids.join(',') };
    return http.get('/positions/{id}/decision-emails', { path: this.path, query });
  }

  private setTold(people: string[], told: boolean): Promise<unknown> {
    return http.put('/positions/{id}/pipeline/marks', { path: this.path, body: { people, told } });
  }
}
