// Whether an interview took place, and who did not attend. A change has an undo, unless it resets the
// room: the page then asks first.
import { ApiError, saying } from '../../api/client.ts';
import { http } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';
import { heldText as s } from '#messages';
import { toast } from '../../ui/toast.svelte.ts';
import { refreshToday } from '../today/today.svelte.ts';
import { markHeld } from './held.ts';

export type Absences = Schemas['AbsencesResponse'];
export type Interviewer = Absences['interviewers'][number];

export class Attendance {
  value = $state.raw<Absences | null>(null);
  problem = $state('');
  busy = $state(false);
  readonly id: string;
  private readonly onchange: () => unknown;
  private latest = 0;

  constructor(interview: string, onchange: () => unknown) {
    this.id = interview;
    this.onchange = onchange;
  }

  async load(): Promise<void> {
    const turn = (this.latest += 1);
    try {
      const value = await http.get('/interviews/{id}/absences', { path: { id: this.id } });
      if (turn === this.latest) [this.value, this.problem] = [value, ''];
    } catch (error) {
      // The reader only observes.
      const isRefused = error instanceof ApiError && [403, 404].includes(error.status);
      if (turn === this.latest && !isRefused) this.problem = saying(error);
    }
  }

  hold(): Promise<void> {
    return this.change(
      () => markHeld(this.id),
      s.done,
      () => this.reopen(),
    );
  }

  reopen(): Promise<void> {
    const request = (): Promise<Absences> =>
      http.post('/interviews/{id}/reopen', { path: { id: this.id } });
    return this.change(request, s.undone);
  }

  setMissed(absent: boolean): Promise<void> {
    const request = (): Promise<Absences> => this.post({ absent });
    if (!absent) return this.change(request, s.undone);
    const undo = this.value?.state === 'running' ? undefined : () => this.setMissed(false);
    return this.change(request, s.missedDone, undo);
  }

  setAbsent(
    person: Pick<Interviewer, 'person_id' | 'display_name'>,
    absent: boolean,
  ): Promise<void> {
    const request = (): Promise<Absences> => this.post({ interviewer: person.person_id, absent });
    if (!absent) return this.change(request, s.undone);

    const text = s.absentDone({ name: person.display_name });
    return this.change(request, text, () => this.setAbsent(person, false));
  }

  private post(body: Schemas['AbsenceBody']): Promise<Absences> {
    return http.post('/interviews/{id}/absences', { path: { id: this.id }, body });
  }

  private async change(
    request: () => Promise<unknown>,
    text: string,
    undo?: () => Promise<void>,
  ): Promise<void> {
    if (this.busy) return;
    this.busy = true;

    let cause = '';
    await request().catch((error: unknown) => (cause = saying(error)));
    // After a refusal too, since a colleague may have been faster.
    await Promise.all([this.load(), refreshToday()]);
    this.busy = false;

    if (cause) toast.fail(cause);
    else toast.show(text, undo);
    await this.onchange();
  }
}
