// Carries out steps on a position's candidates: opens their dialogs, and changes statuses with undo.
import { saying } from '../../api/client.ts';
import {
  BATCH_MAX,
  expectedOf,
  Overtaken,
  pipeline,
  type PipelineRow,
  type Status,
} from '../../shared/api/pipeline.ts';
import { explainStale } from '../../shared/api/expectation.ts';
import { boardText } from '#messages';
import { toast } from '../../ui/toast.svelte.ts';
import { sendTypedComment } from '../candidates/typedComment.ts';
import { applyMark } from './marks.ts';
import { inPosition } from './rows.ts';
import { cancelledBy, type ChosenStatus, type Mark, namesOf, type Step } from './rules.ts';

export type Dialog =
  | {
      kind: 'book' | 'schedule' | 'log' | 'email' | 'write' | 'move' | 'skip' | 'copy';
      rows: PipelineRow[];
    }
  | { kind: 'status'; rows: PipelineRow[]; status: ChosenStatus }
  | { kind: 'appointment'; interview: string; name: string }
  | { kind: 'reinstate'; rows: PipelineRow[] }
  | { kind: 'remove'; row: PipelineRow }
  | { kind: 'failed'; problem: string };

const s = boardText.status;

const isStatus = (step: Step): step is Step & Status =>
  ['hired', 'offer_declined', 'rejected', 'withdrawn'].includes(step);

// Setting a status again would give it another author and date, and forget that they were told.
const hasStatus = (row: PipelineRow): boolean => row.status !== null && row.stage !== 'new';

export class Workflow {
  // The first is shown, and the others follow it.
  dialogs = $state.raw<Dialog[]>([]);
  busy = $state(false);
  // Reloads the page after a step on these candidates. It shows its own errors.
  readonly ondone: (rows: PipelineRow[]) => Promise<void>;
  private readonly position: string;

  constructor(position: string, ondone: Workflow['ondone']) {
    this.position = position;
    this.ondone = ondone;
  }

  open(dialog: Dialog): void {
    // A second click while the form loads must not open it twice.
    if (this.dialogs.some(({ kind }) => kind === dialog.kind)) return;
    this.dialogs = [...this.dialogs, dialog];
  }

  close(dialog: Dialog): void {
    this.dialogs = this.dialogs.filter((other) => other !== dialog);
  }

  start(step: Step, rows: PipelineRow[]): void {
    void sendTypedComment(rows.map((row) => row.person_id)).then((isSent) => {
      if (isSent) this.take(step, rows);
    });
  }

  private take(step: Step, rows: PipelineRow[]): void {
    const hasLeft = rows.some(({ stage }) => stage === 'rejected' || stage === 'withdrawn');
    if (step === 'reinstate' && hasLeft) {
      this.open({ kind: step, rows });
    } else if (step === 'shortlist' || step === 'reinstate') {
      void this.setAtOnce(rows, null);
    } else if (step === 'told' || step === 'keep' || step === 'unkeep') {
      void this.mark(step, rows);
    } else if (
      step === 'offer_declined' &&
      cancelledBy(rows).length === 0 &&
      !rows.some(hasStatus)
    ) {
      void this.setAtOnce(rows, step);
    } else if (step === 'offer') {
      for (const row of rows) void this.offer(row);
    } else if (isStatus(step)) {
      this.open({ kind: 'status', rows, status: step });
    } else {
      this.open({ kind: step, rows });
    }
  }

  async setStatus(rows: PipelineRow[], status: ChosenStatus | null, reason = ''): Promise<void> {
    const { items } = await pipeline
      .setStatus(this.position, rows.map(expectedOf), status, reason)
      .catch((error: unknown) => this.fail(error, rows));
    await this.ondone(rows);
    const cleared = rows[0]?.stage === 'new' ? s.shortlisted : s.reinstated;
    const text = (status ? s.done[status] : cleared)({ count: rows.length, names: namesOf(rows) });
    const isReversible = !rows.some(hasStatus) && (!status || cancelledBy(rows).length === 0);
    toast.show(text, isReversible ? () => this.restore(rows, items) : undefined);
  }

  private async mark(mark: Mark, rows: PipelineRow[]): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    await applyMark(mark, inPosition(this.position, rows), this.ondone);
    this.busy = false;
  }

  private async offer(row: PipelineRow): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    try {
      await pipeline.offer(this.position, row.person_id);
      toast.show(s.offered({ name: row.display_name }));
    } catch (error) {
      this.open({ kind: 'failed', problem: saying(error) });
    }
    await this.ondone([row]);
    this.busy = false;
  }

  private async setAtOnce(rows: PipelineRow[], status: ChosenStatus | null): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    try {
      await this.setStatus(rows, status);
    } catch (error) {
      this.open({ kind: 'failed', problem: saying(error) });
    }
    this.busy = false;
  }

  // The candidates who were new share one request, and so do the others.
  private async restore(before: PipelineRow[], after: PipelineRow[]): Promise<void> {
    const wereNew = before.filter(({ stage }) => stage === 'new').map((row) => row.person_id);
    let saved = 0;
    try {
      for (const status of ['new', null] as const) {
        const rows = after.filter((row) => wereNew.includes(row.person_id) === (status === 'new'));
        if (rows.length > 0) await pipeline.setStatus(this.position, rows.map(expectedOf), status);
        saved += rows.length;
      }
    } catch (error) {
      await this.fail(error, after, saved);
    }
    await this.ondone([]);
  }

  // Rethrows the error of a decision on `rows`. If a colleague was faster, it says what they decided.
  async fail(error: unknown, rows: PipelineRow[], saved = 0): Promise<never> {
    const isOvertaken = error instanceof Overtaken;
    // Earlier requests may have been saved.
    if (isOvertaken || saved > 0 || rows.length > BATCH_MAX) await this.ondone([]);
    throw await explainStale(error, this.position, rows, saved);
  }
}
