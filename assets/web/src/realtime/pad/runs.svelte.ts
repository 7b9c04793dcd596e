// Runs the pad's code in this browser, and shares the result with the room.
import { padText } from '#messages';
import { sayingFailed } from '../../api/client.ts';
import type { Id } from '../../api/types.ts';
import type { CodeRun } from '../../room/fold.ts';
import type { Room } from '../../room/room.svelte.ts';
import { readsInput } from '../runner/input.ts';
import { padApi, type NewRun } from './api.ts';
import { Execution } from './execution.svelte.ts';
import type { PadSync } from './sync.ts';

/** The server keeps 8 KiB. A little more than that lets it mark the output as cut. */
const SHARED_OUTPUT_LENGTH = 8200;

export type ShownRun = NewRun & Pick<CodeRun, 'by' | 'truncated'>;

export class PadRuns {
  readonly execution = new Execution();
  /** Why the others cannot see this member's last run. */
  unshared = $state('');
  /** The standard input of this member's runs. It is not shared. */
  input = $state('');
  /** Whether the code that this member last ran reads it. */
  takesInput = $state(false);
  /** This member's last run, with its whole output. It is shown until an event after `seq`. */
  private own = $state.raw<{ run: NewRun; seq: number } | null>(null);
  /** The version that has the running code, once that is saved. */
  private version: number | null = null;
  private readonly room: Room;
  private readonly interviewId: Id;

  constructor(room: Room, interviewId: Id) {
    this.room = room;
    this.interviewId = interviewId;
  }

  get me(): Id {
    return this.room.view.me;
  }

  latest(questionId: Id | null): ShownRun | undefined {
    const isFor = (run: NewRun) => (run.question_id ?? null) === questionId;
    const shared = this.room.view.runs.findLast(isFor);
    const by = this.me;
    if (!this.own || !isFor(this.own.run)) return shared;
    if (shared && shared.seq > this.own.seq) return shared;
    return { ...this.own.run, by, truncated: false };
  }

  saved(version: number): void {
    this.version ??= version;
  }

  async start(sync: PadSync, tests: string | undefined): Promise<void> {
    if (this.execution.phase) return;
    this.version = null;
    sync.flush();
    const { language, question_id } = sync.pad;
    const code = sync.doc.toString();
    this.takesInput = readsInput(language, code);
    const result = await this.execution.start({ language, code, tests, input: this.input });
    if (!result) return;
    // Typing may have filed the pad under a question in the meantime.
    const labels = { language, question_id: question_id ?? sync.pad.question_id };
    const run = { ...result, ...labels, version: this.version ?? sync.pad.version };
    this.own = { run, seq: this.room.view.seq };
    await this.share();
  }

  async share(): Promise<void> {
    if (!this.own) return;
    const { run } = this.own;
    const output = run.output.slice(0, SHARED_OUTPUT_LENGTH).replace(/\p{Surrogate}/gu, '\uFFFD');
    this.unshared = '';
    try {
      const { seq } = await padApi.recordRun(this.interviewId, { ...run, output });
      if (this.own.run === run) this.own = { run, seq };
    } catch (error) {
      if (this.own.run !== run) return;
      this.unshared = sayingFailed(error, (reason) => padText.unshared({ reason }));
    }
  }
}
