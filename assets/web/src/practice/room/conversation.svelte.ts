// What a person asks of the interviewer during one answer of a mock interview, and the replies.
import { untrack } from 'svelte';
import { words } from '../../report/spans.ts';
import { joined } from '../../speech/measure.ts';
import { practiceText as s } from '#messages';
import type { Answering } from './answering.svelte.ts';
import type { Request } from './requestPhrases.ts';
import { completes, isStalling, sift } from './requests.ts';
import type { Take } from './take.ts';

// Fewer words are something like "I do not know", so skipping needs no confirmation.
export const WORDS_WORTH_KEEPING = 10;

interface Abandoned {
  text: string;
  seconds: number;
  restoreTake: () => void;
}

// Create it while a component initialises: its effects end with that component.
export class Conversation {
  // The request that was granted last, until the person goes on.
  private granted = $state<Request | null>(null);
  // A spoken request. It waits for a pause, so that the interviewer never talks over the person.
  private pending = $state<Request | null>(null);
  private abandoned = $state.raw<Abandoned | null>(null);
  // Words from before a button was pressed are still being transcribed.
  private settling = $state.raw<Promise<void> | null>(null);
  private lastWords = '';
  // The length of the answer when the person asked to skip it.
  private askedToSkip: number | null = null;
  private readonly answering: Answering;

  canUndo = $derived(this.abandoned !== null);
  // Neither the clock nor the countdown runs.
  isWaiting = $derived.by(() => {
    if (this.settling) return true;
    const { granted } = this;
    return granted !== null && granted !== 'skip' && isStalling(this.answering.dictation.soft);
  });
  reply = $derived.by(() => {
    const { granted } = this;
    if (!granted || !(this.isWaiting || granted === 'skip')) return '';
    return this.replyTo(granted);
  });

  constructor(answering: Answering) {
    this.answering = answering;
    $effect(() => {
      const { pending } = this;
      if (pending && answering.hasPaused) untrack(() => this.grant(pending));
    });
  }

  reset(): void {
    this.goOn();
    this.abandoned = this.settling = this.askedToSkip = null;
  }

  goOn(): void {
    this.granted = this.pending = null;
    this.lastWords = '';
  }

  // A request by button.
  async ask(request: Exclude<Request, 'skip'>): Promise<void> {
    const { room, listening, take } = this.answering;
    if (!take) return;
    this.grant(request);
    const settling = (this.settling = listening.settled());
    await settling;
    if (request === 'restart' && take === this.answering.take && !room.sending) {
      this.abandon(room.draft, take.omitAll());
      this.answering.rewrite('');
    }
    if (this.settling === settling) this.settling = null;
  }

  // A spoken passage has been added to the draft at this offset.
  hear(passageAt: number): void {
    const { room, take } = this.answering;
    if (!take) return;
    const passage = room.draft.slice(passageAt);
    if ((this.granted || this.pending) && completes(this.lastWords, passage)) {
      take.omit(passage);
      return this.answering.rewrite(room.draft.slice(0, passageAt));
    }
    const open = this.takeRequests(take, passageAt);
    if (open) this.pending = open;
    else if (!this.settling) this.goOn();
  }

  // Takes the requests out of a draft that is about to be sent. True if it must not be sent.
  intercept(isFinishing = false): boolean {
    const { take } = this.answering;
    const before = this.abandoned;
    const open = (take && this.takeRequests(take, 0)) ?? this.pending;
    this.pending = null;
    if (isFinishing) return false;
    if (open) this.grant(open);
    // The person sees what a new start has removed while it can still be undone.
    return open !== null || this.abandoned !== before;
  }

  // Enter sends a typed request, as in a chat. False if the draft does not end with one.
  enter(): boolean {
    const { take, room, isBusy } = this.answering;
    return take !== null && !isBusy && sift(room.draft).open !== null && this.intercept();
  }

  // Puts the abandoned words back, before any that came since.
  undo(): void {
    const { abandoned, answering } = this;
    if (!abandoned) return;
    abandoned.restoreTake();
    answering.rewrite(joined(abandoned.text, answering.room.draft));
    answering.seconds += abandoned.seconds;
    this.abandoned = null;
    this.granted = 'think';
  }

  private takeRequests(take: Take, passageAt: number): Request | null {
    const { draft } = this.answering.room;
    const { answer, dropped, spans, open } = sift(draft, passageAt);
    if (spans.length === 0) return null;
    const restart = spans.findLast(({ requests }) => requests.includes('restart'));
    let restartAt: number | undefined;
    for (const span of [...spans].reverse()) {
      const last = take.omit(draft.slice(span.from, span.to));
      if (span === restart) restartAt = last;
    }
    if (dropped) this.abandon(dropped, take.omitAll(restartAt));
    this.lastWords = draft.slice(spans.at(-1)?.from);
    this.answering.rewrite(answer);
    return open;
  }

  private abandon(text: string, restoreTake: () => void): void {
    if (text.trim() !== '') this.abandoned = { text, seconds: this.answering.seconds, restoreTake };
    this.answering.seconds = 0;
  }

  private grant(request: Request): void {
    const { answering } = this;
    this.pending = null;
    const count = words(answering.text);
    // A second request may begin with "Yes".
    const maySkip =
      count < WORDS_WORTH_KEEPING || (this.askedToSkip !== null && count <= this.askedToSkip + 1);
    if (request === 'skip' && maySkip) return answering.skip();
    this.granted = request;
    this.askedToSkip = request === 'skip' ? count : null;
    void answering.speak(this.replyTo(request));
  }

  private replyTo(request: Request): string {
    return joined(s.replies[request], request === 'repeat' ? this.answering.spokenPrompt : '');
  }
}
