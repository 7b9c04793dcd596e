// The steps of a practice: start, question, feedback or follow-up, and finish.
import { onMount, untrack } from 'svelte';
import { deviceStore } from '../../lib/storage.ts';
import { ApiError, saying } from '../../api/client.ts';
import { contentApi } from '../api/content.ts';
import { freshId } from '../../api/id.ts';
import { unlessMissing } from '../api/questions.ts';
import { type PracticeReview, reviewApi } from '../api/review.ts';
import { api } from '../../api/routes.ts';
import type { Id } from '../../api/types.ts';
import { questionsOrigin } from '../questions/origin.ts';
import { recallApi } from '../recall/api.ts';
import { ReviewLoader } from '../review/loader.svelte.ts';
import { type Answered, isCoached, mainAnswer, open } from '../../room/fold.ts';
import type { Room } from '../../room/room.svelte.ts';
import { session } from '../../session.svelte.ts';
import { toast } from '../../ui/toast.svelte.ts';
import { practiceText as s, storiesText } from '#messages';
import { Coding } from './coding.svelte.ts';
import { hasUnasked, isCatchingUp } from '../../realtime/room/steps.ts';
import { activeTabKey, explainingKey, omittedKey, passedKey } from './storageKeys.ts';

export type Step =
  'loading' | 'lobby' | 'code' | 'question' | 'feedback' | 'thinking' | 'noQuestion' | 'finishing';

// A check takes up to 15 s. After twice that, a coached practice lets the person move on without
// its feedback. The check itself continues.
const CHECK_WAIT_MS = 30_000;
// It does so at once if the server expects this wait or, before it can tell, has this many ahead.
const LONG_WAIT_S = 10;
const LONG_QUEUE = 3;

// Create it while a component initialises: its effects end with that component.
export class Flow {
  readonly room: Room;
  readonly coding: Coding;
  readonly loader = new ReviewLoader();
  readonly hasLlm = session.me?.model_answers ?? false;
  problem = $state('');

  private caughtUp = $state(false);
  // A mock interview needs a click in this tab before it may speak and listen.
  private resumed = $state(false);
  private requesting = $state(false);
  // A question that a response has named. It arrives separately, over the socket.
  private awaited = $state<Id | null>(null);
  private checkTimedOut = $state(false);
  private finishRequested = $state(false);

  // Null for a practice that an API client or an older release made. It runs as a coached one.
  style = $derived(this.loader.review?.style ?? null);
  isMock = $derived(this.style === 'mock');
  // The Questions page, if the practice was started there.
  origin = $derived.by(() => questionsOrigin(this.room.id));
  // A coached practice ends there. A mock interview has its feedback only in the report.
  returnTo = $derived(this.style === 'coached' ? this.origin : null);
  returnsNext = $derived.by(() => this.returnTo !== null && this.room.left.length === 0);
  step = $derived.by(() => this.currentStep());
  reviewed = $derived.by(() => this.findReviewed(this.loader.review));
  private isPending = $derived(this.reviewed?.pending ?? true);
  checking = $derived(!this.checkTimedOut && this.isPending && !this.reviewed?.delayed);
  busy = $derived.by(() => {
    const awaited = this.room.view.questions.find((one) => one.question_id === this.awaited);
    return this.requesting || (this.awaited !== null && awaited?.asked_seq == null);
  });
  private reviewingId = $derived.by(() => (this.caughtUp ? this.room.reviewing?.answer_id : null));

  constructor(room: Room) {
    this.room = room;
    this.coding = new Coding(room);
    room.pass(deviceStore.read(passedKey(room.id)) || null);
    onMount(() =>
      this.loader.watch(
        () => reviewApi.own(room.id),
        (review) => !room.reviewing || this.findReviewed(review)?.pending === false,
      ),
    );
    $effect(() => {
      if (room.view.seq >= room.view.last_seq) this.caughtUp = true;
    });
    $effect(() => {
      if (this.reviewingId) untrack(() => this.beginReview());
    });
    // Choosing other key points starts another check, and so another wait.
    $effect(() => (this.reviewingId && this.isPending ? this.limitWait() : undefined));
    $effect(() => {
      const wait = this.reviewed?.wait;
      if (!wait || !this.reviewingId) return;
      const { ahead, feedback_s: seconds } = wait;
      const isLong = seconds === null ? ahead >= LONG_QUEUE : seconds >= LONG_WAIT_S;
      if (isLong) this.checkTimedOut = true;
    });
    $effect(() => {
      if (this.style !== 'coached') return;
      untrack(() => room.view.state === 'lobby' && this.start());
    });
    $effect(() => {
      const answer = room.reviewing;
      if (this.step !== 'thinking' || !answer || this.busy) return;
      untrack(() => void this.advance());
    });
    $effect(() => {
      const isDone = this.style && this.step === 'noQuestion' && !hasUnasked(room.view);
      if (isDone && !this.finishRequested) untrack(() => this.finish());
    });
  }

  // Also resumes a mock interview after a reload.
  start(): void {
    this.resumed = true;
    if (this.isMock) deviceStore.write(activeTabKey(this.room.id), freshId());
    if (this.room.view.state !== 'live' && !this.room.starting) this.room.start();
  }

  finish(): void {
    this.finishRequested = true;
    if (!this.room.finishing) this.room.finish();
  }

  // Leaves an answer for its follow-up question, or else for the next question.
  async advance(followsUp = this.returnTo === null): Promise<void> {
    const answer = this.room.reviewing;
    if (!answer || this.busy) return;
    const succeeded = await this.request(
      async () => (followsUp ? await this.askFollowUp(answer) : null) ?? this.askIfNoneIsOpen(),
    );
    // A mock interview must go on without a click.
    if (!succeeded && this.isMock) this.problem = s.noFollowUp;
    if (succeeded ? this.awaited === null : this.isMock) {
      deviceStore.write(passedKey(this.room.id), answer.answer_id);
      this.room.pass(answer.answer_id);
    }
  }

  // Asks the question again, with a draft if one is given, and returns whether it could.
  async retry(draft?: string): Promise<boolean> {
    const { view, reviewing } = this.room;
    if (!reviewing || this.busy) return false;
    const { answer_id, question_id, text } = mainAnswer(view, reviewing);
    const question = view.questions.find((one) => one.question_id === question_id);

    // New code counts only with an answer, so a typed explanation stays as the draft.
    const wasSpoken = view.lines.some((line) => line.question_id === question_id && line.spoken);
    const start = draft ?? (this.coding.problemOf(question_id) && !wasSpoken ? text : '');
    if (question && start) this.room.prefill(question.text, start);

    return this.request(async () => (await contentApi.retry(this.room.id, answer_id)).question_id);
  }

  // Asks for the same story again.
  async tellAgain(from_memory: boolean): Promise<void> {
    const { answer_id, recall } = this.reviewed ?? {};
    if (!answer_id || !recall || this.busy) return;

    await this.request(async () => {
      const { question_id } = await contentApi.retry(this.room.id, answer_id);
      if (!question_id) return question_id;

      const choice = { story_id: recall.story_id, from_memory };
      const told = this.loader.change((id) => recallApi.tell(id, question_id, choice));
      // A deleted story is told from the copy that its last telling has.
      if ((await unlessMissing(told)) === false) toast.show(storiesText.gone);
      return question_id;
    });
  }

  // The story that is to be told for a question without an answer.
  tellingFor(question: Id | undefined) {
    return this.loader.review?.tellings.find(({ question_id }) => question_id === question);
  }

  async askHarder(): Promise<void> {
    const answer = this.reviewed?.answer_id;
    if (!answer || this.busy) return;
    await this.request(async () => (await contentApi.harder(this.room.id, answer)).question_id);
  }

  async askNext(): Promise<void> {
    if (this.busy) return;
    await this.request(async () => (await api.nextQuestion(this.room.id)).question_id);
  }

  // Follows what another tab of this browser has stored.
  sync({ key, newValue }: StorageEvent): void {
    if (key === passedKey(this.room.id)) this.room.pass(newValue);
    else if (key === activeTabKey(this.room.id)) this.resumed = false;
    else if (key?.includes(this.room.id)) this.room.reloadDraft();
  }

  clearStorage(): void {
    deviceStore.write(omittedKey(this.room.id), null);
    deviceStore.write(passedKey(this.room.id), null);
    deviceStore.write(activeTabKey(this.room.id), null);
    deviceStore.write(explainingKey(this.room.id), null);
  }

  private currentStep(): Step {
    const { view, reviewing, question, finishing, refusal } = this.room;
    if (finishing || (this.finishRequested && !refusal)) return 'finishing';
    if (!this.caughtUp || !this.loader.review || isCatchingUp(view)) return 'loading';
    if (!this.coding.isLoaded) return 'loading';
    if (view.state !== 'live') return this.style === 'coached' && !refusal ? 'loading' : 'lobby';
    if (this.isMock && !this.resumed) return 'lobby';
    if (reviewing) return this.isMock ? 'thinking' : 'feedback';
    if (question) return this.coding.isSolving ? 'code' : 'question';
    return view.auto_ask && hasUnasked(view) ? 'loading' : 'noQuestion';
  }

  private findReviewed(review: PracticeReview | null, id = this.room.reviewing?.answer_id) {
    if (!id) return undefined;
    return review?.answers.find((one) => one.answer_id === id || one.follow_up?.answer_id === id);
  }

  private isReply(answer: Answered): boolean {
    return mainAnswer(this.room.view, answer).answer_id !== answer.answer_id;
  }

  private beginReview(): void {
    this.problem = '';
    void this.loader.refresh();
  }

  private limitWait(): () => void {
    const timer = setTimeout(() => (this.checkTimedOut = true), CHECK_WAIT_MS);
    return () => {
      clearTimeout(timer);
      this.checkTimedOut = false;
    };
  }

  private async request(ask: () => Promise<Id | null>): Promise<boolean> {
    this.requesting = true;
    this.problem = '';
    try {
      this.awaited = await ask();
      return true;
    } catch (error) {
      this.problem = saying(error);
      return false;
    } finally {
      this.requesting = false;
    }
  }

  private async askFollowUp(answer: Answered): Promise<Id | null> {
    if (this.isReply(answer)) return null;

    const reviewed = this.findReviewed(this.loader.review, answer.answer_id);
    // Without a style, the request would wait for the check.
    if (reviewed?.pending && !this.style) return null;
    const points = reviewed?.points ?? [];
    const claimed = points.flatMap(({ status }, index) => (status === 'claimed' ? [index] : []));
    const { question_id } = await contentApi.followUp(this.room.id, answer.answer_id, claimed);
    return question_id;
  }

  private async askIfNoneIsOpen(): Promise<Id | null> {
    const { view } = this.room;
    const hasMore = isCoached(view) || (!view.auto_ask && hasUnasked(view));
    if (open(view) || !hasMore) return null;
    try {
      return (await api.nextQuestion(this.room.id)).question_id;
    } catch (error) {
      // The coach has no question left.
      if (error instanceof ApiError && error.code === 'conflict.state') return null;
      throw error;
    }
  }
}
