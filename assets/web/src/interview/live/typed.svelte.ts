// The answers that a candidate types, as staff learn of them. Create it while a component
// initialises, because it runs effects.
import { untrack } from 'svelte';
import { announce } from '../../parts/announce.svelte.ts';
import type { Line } from '../../room/fold.ts';
import { guide as s } from '#messages';
import type { Meeting } from './meeting.svelte.ts';

export class TypedAnswers {
  private readonly meeting: Meeting;
  // The events of the answers that have been on screen, or came before this page opened.
  private seen = $state.raw<readonly number[]>([]);

  constructor(meeting: Meeting) {
    this.meeting = meeting;
    this.see(this.all);

    $effect(() =>
      meeting.room.onFrame((frame) => {
        if (frame.type !== 'event' || frame.kind !== 'answer.analysed') return;
        announce(s.typed.arrived({ name: meeting.nameOf(frame.by ?? null) }));
      }),
    );
  }

  get all(): Line[] {
    return this.meeting.room.view.lines.filter(({ kind }) => kind === 'answer');
  }

  get unseen(): Line[] {
    return this.all.filter(({ seq }) => !this.seen.includes(seq));
  }

  see(lines: readonly Line[]): void {
    const seen = untrack(() => this.seen);
    const added = lines.map(({ seq }) => seq).filter((seq) => !seen.includes(seq));
    if (added.length > 0) this.seen = [...seen, ...added];
  }
}
