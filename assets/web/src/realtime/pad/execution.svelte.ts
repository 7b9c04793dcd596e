// One run at a time in this browser, with its progress and a way to stop it.
import { announce } from '../../parts/announce.svelte.ts';
import type { Job } from '../runner/protocol.ts';
import { run, type RunResult } from '../runner/run.ts';
import { outcomeLabel } from './outcomeLabel.ts';

export class Execution {
  phase = $state<'loading' | 'running' | null>(null);
  /** Why the last run has no result. */
  interruption = $state<'stopped' | 'failed' | null>(null);
  private controller = new AbortController();

  async start(job: Job): Promise<RunResult | null> {
    this.controller = new AbortController();
    const { signal } = this.controller;
    this.phase = 'running';
    this.interruption = null;
    try {
      const result = await run(job, { signal, onPhase: (phase) => (this.phase = phase) });
      announce(outcomeLabel(result));
      return result;
    } catch {
      this.interruption = signal.aborted ? 'stopped' : 'failed';
      return null;
    } finally {
      this.phase = null;
    }
  }

  stop(): void {
    this.controller.abort();
  }
}
