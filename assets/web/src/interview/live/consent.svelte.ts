// The candidates' answers to the consent request, and a candidate's way to give one.
import { sayingFailed } from '../../api/client.ts';
import { api } from '../../api/routes.ts';
import type { Consent, Id } from '../../api/types.ts';
import { announce } from '../../parts/announce.svelte.ts';
import { live } from '#messages';

export class ConsentState {
  value = $state.raw<Consent | null>(null);
  failed = $state(false);
  problem = $state('');
  // The reader's answer while it is being saved.
  pending = $state<boolean | null>(null);
  reversed = $derived(this.value?.now.some((one) => one.reversed_on_another_device) ?? false);

  private readonly interview: Id;
  // Counts requests, so that a late response cannot replace a newer one.
  private turn = 0;

  constructor(interview: Id) {
    this.interview = interview;
  }

  // Null if the person has not answered.
  of(person: Id): boolean | null {
    return this.value?.now.find((one) => one.person_id === person)?.given ?? null;
  }

  async refresh(): Promise<void> {
    if (this.pending !== null) return;
    const turn = (this.turn += 1);
    const found = await api.consent(this.interview).catch(() => null);
    if (turn !== this.turn) return;
    this.value = found ?? this.value;
    this.failed = this.value === null;
  }

  async answer(given: boolean): Promise<void> {
    if (!this.value) return;
    const isSaving = this.pending !== null;
    this.pending = given;
    if (isSaving) return;
    this.turn += 1;
    this.problem = '';
    try {
      // Answers go one at a time, so that the last click is also the last one recorded.
      for (let sent: boolean | null = null; sent !== this.pending;) {
        sent = this.pending;
        const body: { given: boolean; sha256: string } = { given: sent, sha256: this.value.sha256 };
        this.value = await api.answerConsent(this.interview, body);
      }
      announce(this.pending ? live.consent.given : live.consent.declined);
    } catch (error) {
      this.problem = sayingFailed(error, (why) => live.consent.unsaved({ why }));
    }
    this.pending = null;
  }
}
