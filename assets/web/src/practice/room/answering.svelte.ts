// Answering the open question: reading it aloud, the microphone, the clock and submitting.
import { onDestroy, tick, untrack } from 'svelte';
import type { Id } from '../../api/types.ts';
import { words } from '../../report/spans.ts';
import type { Room } from '../../room/room.svelte.ts';
import { aloud } from './aloud.svelte.ts';
import { Dictation } from '../../speech/dictation.svelte.ts';
import { type Pcm, RATE } from '../../speech/kept.ts';
import type { Listening } from '../../speech/listening.svelte.ts';
import { joined } from '../../speech/measure.ts';
import { recordings } from '../../realtime/speech/recordings.ts';
import { practiceText as s } from '#messages';
import { LIMIT_S } from './clock.ts';
import { Conversation } from './conversation.svelte.ts';
import { type Delay, watchDelay } from './delay.svelte.ts';
import type { Flow } from './flow.svelte.ts';
import { Microphones } from './microphones.svelte.ts';
import { isStalling } from './requests.ts';
import { SilenceDetector } from './silence.ts';
import { Take } from './take.ts';
import { earlierTopic } from '../../realtime/room/steps.ts';

const LEVEL_BARS = 19;
// A loudspeaker still sounds for a moment after the engine reports the end.
const ECHO_MS = 250;

// Create it while a component initialises: its effects end with that component.
export class Answering {
  readonly room: Room;
  readonly listening: Listening;
  readonly dictation: Dictation;
  readonly conversation: Conversation;
  readonly microphones: Microphones;
  readonly delay: Delay;
  // Null unless a question of a mock interview is open.
  take: Take | null = null;
  // The interviewer's reply to skipping the question before this one.
  acknowledgement = $state('');
  problem = $state('');
  // The person chose the keyboard, so a mock interview leaves the microphone off.
  prefersTyping = $state(false);
  isReading = $state(false);
  // Time spent speaking; in a mock interview, the time since the question was read.
  seconds = $state(0);
  // Seconds until silence ends the answer in a mock interview.
  countdown = $state<number | null>(null);
  // The latest levels of the microphone, oldest first.
  levels = $state.raw<readonly number[]>([]);

  private readonly flow: Flow;
  private mockVoice = $state(true);
  private finishesAfterAnswer = $state(false);
  private silence: SilenceDetector | null = null;
  private wordsHeard = 0;
  // Unlike `silence`, it follows the level alone.
  private readonly turn = new SilenceDetector();
  private isTurnOver = $state(false);
  // Whether the microphone opens when the interviewer has spoken.
  private wantsMicrophone = false;
  private utterances = 0;
  private hasSkipped = false;

  text = $derived.by(() => joined(this.room.draft, this.dictation.soft));
  isOn = $derived.by(() => ['asking', 'listening'].includes(this.listening.phase));
  isBusy = $derived.by(() => this.room.sending || this.room.skipping || this.dictation.waits);
  // The person has stopped talking, and their words are in the draft.
  hasPaused = $derived.by(
    () => !this.isBusy && this.dictation.soft === '' && (!this.isOn || this.isTurnOver),
  );
  speaks = $derived.by(() => this.listening.available === true && !this.prefersTyping);
  limit = $derived(this.speaks ? LIMIT_S.spoken : LIMIT_S.typed);
  voiceOn = $derived.by(() => (this.flow.isMock ? this.mockVoice : aloud.on));
  // The code is written, and the answer explains it.
  explainsCode = $derived.by(() => !!this.flow.coding.questionId && !this.flow.coding.isFollowUp);
  prompt = $derived.by(() =>
    this.explainsCode ? s.code.prompt : (this.room.question?.text ?? ''),
  );
  // Names the earlier question that a follow-up returns to.
  leadIn = $derived.by(() => {
    const topic = earlierTopic(this.room.view, this.room.question);
    return topic ? s.goingBack({ question: topic }) : '';
  });
  spokenPrompt = $derived(joined(this.leadIn, this.prompt));
  private hasBegun = $derived(!isStalling(this.text));
  private questionId = $derived.by(() =>
    this.flow.step === 'question' ? (this.room.question?.question_id ?? null) : null,
  );
  private clockRuns = $derived.by(() => {
    const { phase } = this.listening;
    if (!this.flow.isMock) return phase === 'listening';
    const isHeld = this.isReading || this.isBusy || this.conversation.isWaiting;
    return this.questionId !== null && phase !== 'asking' && !isHeld;
  });

  constructor(flow: Flow) {
    this.flow = flow;
    this.room = flow.room;
    this.listening = flow.room.listening;
    // Before the dictation's own clean-up, which discards the words.
    onDestroy(() => this.leave());
    this.dictation = new Dictation(flow.room);
    this.conversation = new Conversation(this);
    this.delay = watchDelay(this.room, () => this.dictation.waits);
    this.microphones = new Microphones(this.listening, () => {
      if (this.take && this.isOn) this.take.listened = 0;
      this.silence?.reset();
    });
    this.dictation.onpassage = (at) => this.conversation.hear(at);
    this.listening.onsound = (pcm, level, question) => this.hear(pcm, level, question);
    void aloud.look();
    $effect(() => {
      const question = this.questionId;
      untrack(() => void this.present(question));
    });
    $effect(() => {
      if (!this.clockRuns) return;
      let last = performance.now();
      const timer = setInterval(() => {
        const now = performance.now();
        this.seconds += (now - last) / 1000;
        last = now;
      }, 250);
      return () => clearInterval(timer);
    });
    $effect(() => {
      if (!this.isOn) this.countdown = null;
    });
    $effect(() => {
      if (!this.finishesAfterAnswer || this.room.sending) return;
      this.finishesAfterAnswer = false;
      untrack(() => this.room.refusal || flow.finish());
    });
  }

  toggleMicrophone(): void {
    this.wantsMicrophone = !this.isOn;
    if (!this.isOn) {
      this.stopSpeaking();
      if (this.take) this.take.listened = 0;
      this.prefersTyping = false;
      this.problem = '';
      this.levels = Array<number>(LEVEL_BARS).fill(0);
      this.silence = this.flow.isMock ? new SilenceDetector() : null;
    }
    this.dictation.toggle();
  }

  // Silences the interviewer and closes the microphone. True if it was open or about to open.
  pause(): boolean {
    const wasWanted = this.isOn || (this.isReading && this.wantsMicrophone && this.speaks);
    if (this.isOn) this.dictation.toggle();
    this.wantsMicrophone = false;
    aloud.hush();
    return wasWanted;
  }

  // The microphone is muted meanwhile, so that the interviewer is not transcribed.
  async speak(text: string): Promise<void> {
    const utterance = (this.utterances += 1);
    const isCurrent = (): boolean => utterance === this.utterances;
    this.problem = '';
    this.countdown = null;
    this.listening.mute(true);
    if (this.take) this.take.listened = 0;
    await (this.voiceOn ? aloud.look() : undefined);
    if (isCurrent() && this.voiceOn && aloud.possible) {
      this.isReading = true;
      await aloud.say(text);
      if (this.isOn) await new Promise((done) => setTimeout(done, ECHO_MS));
    }
    if (this.wantsMicrophone && this.listening.available === null) await this.listening.look();
    if (!isCurrent()) return;
    this.stopSpeaking();
    this.silence?.reset();
    if (this.wantsMicrophone && this.speaks && !this.isOn) this.toggleMicrophone();
  }

  skip(): void {
    this.hasSkipped = this.flow.isMock;
    this.room.skip();
  }

  // Changes the draft on the interviewer's behalf.
  rewrite(text: string): void {
    this.room.type(text);
    this.wordsHeard = words(this.text);
    this.silence?.reset();
  }

  toggleVoice(): void {
    if (this.flow.isMock) this.mockVoice = !this.mockVoice;
    else aloud.toggle();
    if (!this.voiceOn) aloud.hush();
    else if (this.questionId && !this.isOn) void aloud.say(this.spokenPrompt);
  }

  useKeyboard(): void {
    this.prefersTyping = true;
    if (this.isOn) this.dictation.toggle();
  }

  type(text: string): void {
    this.problem = '';
    // Silence must not send an answer that is being edited.
    this.silence = this.countdown = null;
    if (!this.isOn && this.room.draft === '') this.prefersTyping = true;
    if (text === '' && this.questionId) recordings.discard(this.questionId);
    this.conversation.goOn();
    this.dictation.typed();
    this.room.type(text);
  }

  async submit(isFinishing = false): Promise<void> {
    const question = this.questionId;
    if (!question || this.room.sending) return;
    this.problem = await this.dictation.submit(() =>
      this.conversation.intercept(isFinishing)
        ? null
        : (this.take?.said ?? this.dictation.passages()),
    );
    if (this.room.sending && !this.dictation.spoke) recordings.discard(question);
  }

  // Finishes the practice, after sending the answer that has been begun.
  async finish(): Promise<void> {
    // An explanation may have been begun before the person went back to the code.
    if (this.flow.step === 'code' && this.text.trim() !== '') {
      this.flow.coding.explain(true);
      await tick();
    }
    if (!this.questionId || this.text.trim() === '') return this.flow.finish();
    await this.submit(true);
    // The draft was only a request.
    if (!this.room.sending && this.text.trim() === '') return this.flow.finish();
    this.finishesAfterAnswer = this.room.sending;
  }

  // Saves the words that are still being transcribed as part of the draft.
  keepWords(): void {
    if (this.dictation.soft !== '' && !this.room.sending) this.room.type(this.text);
  }

  leave(): void {
    this.keepWords();
    this.listening.leave();
    this.stopSpeaking();
  }

  private stopSpeaking(): void {
    this.utterances += 1;
    aloud.hush();
    this.isReading = false;
    this.listening.mute(false);
  }

  private async present(question: Id | null): Promise<void> {
    this.dictation.turn(question);
    this.stopSpeaking();
    this.conversation.reset();
    const { isMock, step } = this.flow;
    this.take =
      question && isMock ? new Take(this.room.id, question, () => this.dictation.passages()) : null;
    this.problem = '';
    this.seconds = this.wordsHeard = 0;
    this.silence = this.countdown = null;
    this.acknowledgement = this.hasSkipped && !this.explainsCode ? s.skipped : '';
    if (step !== 'loading') this.hasSkipped = false;
    if (!question) return;
    window.scrollTo(0, 0);
    this.wantsMicrophone = isMock;
    await this.speak(joined(this.acknowledgement, this.spokenPrompt));
  }

  private hear(pcm: Pcm, level: number, question: Id | null): void {
    if (!question || question !== this.questionId) return;
    recordings.add(question, pcm, level);
    this.levels = [...this.levels.slice(1 - LEVEL_BARS), level];
    const seconds = pcm.length / RATE;
    if (this.take) this.take.listened += seconds;
    this.turn.add(level, seconds);
    this.isTurnOver = this.turn.isTurnOver;
    if (this.silence && this.isOn) this.watchSilence(this.silence, level, seconds);
  }

  private watchSilence(silence: SilenceDetector, level: number, seconds: number): void {
    silence.add(level, seconds);
    // New words count as speech too, because a soft voice can stay below the level threshold.
    const count = words(this.text);
    const isHeld = !this.hasBegun || this.conversation.isWaiting;
    if (isHeld || count > this.wordsHeard || this.room.link.state !== 'open') silence.reset();
    this.wordsHeard = Math.max(this.wordsHeard, count);
    this.countdown = silence.countdown;
    if (this.countdown === 0) void this.submitAfterSilence();
  }

  private async submitAfterSilence(): Promise<void> {
    this.silence = this.countdown = null;
    await this.submit();
    // What seemed to be words was noise.
    if (this.problem && this.text.trim() === '' && !this.listening.trouble) this.toggleMicrophone();
  }
}
