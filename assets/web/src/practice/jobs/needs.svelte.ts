// What a job asks for, with the changes that its page offers.
import { saying, sayingFailed } from '../../api/client.ts';
import { isStale, saveUnchanged } from '../../lib/api/versions.ts';
import { Resource } from '../../ui/resource.svelte.ts';
import { toast } from '../../ui/toast.svelte.ts';
import { jobAds, type JobNeed, type JobNeedList, type NeedBody } from '../api/jobAds.ts';
import { needsText as s } from '#messages';

// A line that was filled in is not the person's choice, and follows the CV.
export function bodyOf({ text, kind, evidence }: JobNeed): NeedBody {
  if (!evidence || evidence.filled_in) return { text, kind, evidence: null };
  const own = evidence.kind === 'own' ? evidence.text : null;
  return { text, kind, evidence: { kind: evidence.kind, line_id: evidence.line_id, text: own } };
}

export class Needs {
  readonly list: Resource<JobNeedList>;
  readonly job: string;
  problem = $state('');
  private isMatching = false;
  // The plan's questions follow the needs.
  private readonly onchanged: () => void;
  // Saves run in turn, so that each starts from the result of the last.
  private queue: Promise<unknown> = Promise.resolve();
  // What was last compared. If the encoder was busy, a match stays due until the next visit.
  private compared = '';

  constructor(job: string, onchanged: () => void) {
    this.job = job;
    this.onchanged = onchanged;
    this.list = new Resource(() => this.read());
  }

  reload(): Promise<void> {
    return this.inTurn(() => this.list.load());
  }

  // For a need that the person lacks, the question asks for the nearest thing that they have done.
  // It fails only if this need has changed elsewhere. Changes to the others are kept.
  async setLacking(text: string, isLacking: boolean): Promise<void> {
    const evidence = isLacking ? { kind: 'no_experience' as const } : null;
    const valuesOf = ({ items }: JobNeedList): NeedBody[] =>
      items.filter((need) => need.text === text).map(bodyOf);
    const withChoice = ({ items }: JobNeedList): NeedBody[] =>
      items.map((need) => (need.text === text ? { ...bodyOf(need), evidence } : bodyOf(need)));

    await this.inTurn(async () => {
      const seen = this.list.value;
      if (!seen) return;
      try {
        this.show(
          await saveUnchanged(seen, { read: () => jobAds.needs(this.job), valuesOf }, (tag, now) =>
            jobAds.setNeeds(this.job, withChoice(now), tag),
          ),
        );
      } catch (error) {
        toast.fail(isStale(error) ? s.stale : saying(error));
        await this.list.load();
      }
    });
  }

  // Undoes the edit that led to `saved`, unless the needs have changed since.
  async restore(before: JobNeedList, saved: JobNeedList): Promise<void> {
    const source = {
      read: () => jobAds.needs(this.job),
      valuesOf: ({ items }: JobNeedList) => items.map(bodyOf),
    };
    const write = () =>
      saveUnchanged(saved, source, (tag) =>
        jobAds.setNeeds(this.job, source.valuesOf(before), tag),
      );
    this.show(await this.inTurn(write));
  }

  show(saved: JobNeedList): void {
    this.list.value = saved;
    this.onchanged();
    void this.matchIfDue(saved);
  }

  private async read(): Promise<JobNeedList> {
    const list = await jobAds.needs(this.job);
    void this.matchIfDue(list);
    return list;
  }

  private async matchIfDue({ match_due, items, cv_lines }: JobNeedList): Promise<void> {
    const texts = JSON.stringify([items.map(({ text }) => text), cv_lines.map(({ id }) => id)]);
    if (!match_due || this.isMatching || texts === this.compared) return;

    [this.compared, this.isMatching] = [texts, true];
    try {
      await jobAds.matchNeeds(this.job);
    } catch (error) {
      this.problem = sayingFailed(error, (reason) => s.notCompared({ reason }));
    }
    await this.reload();
    this.isMatching = false;
    this.onchanged();

    // A need may have been edited meanwhile.
    if (this.list.value) await this.matchIfDue(this.list.value);
  }

  private inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.queue.then(work);
    this.queue = result.catch(() => undefined);
    return result;
  }
}
