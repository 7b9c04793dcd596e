// Turn-taking during one answer of a mock interview: when the interviewer speaks up, and when the
// answer ends. The length of a pause does not tell thinking from finishing, so the interviewer asks.

// Longer than a breath, so the interviewer may reply.
const BREATH_S = 1;
// A block of a stammer can follow words that sound final.
const PATIENT_BREATH_S = 2.5;
const PAUSE_S = 3;
// For a person who has carried on after a prompt.
const LONGER_PAUSE_S = 4.5;
// A prompt waits this long for the last words, which may make it unnecessary.
const TRANSCRIPT_WAIT_S = 1.5;
// The time to carry on: from the start of the prompt, which may only be shown, and from its end.
const PROMPT_S = 3;
const REPLY_S = 2;
// The silences after which help is offered. After the last, the interviewer only waits.
const HELP_S = [15, 45];
// The server and the level can disagree by this much about where speech ends.
const SPEECH_END_S = 0.5;

// `settle` asks for the final text of all audio so far. Call `settled` when it is there.
export type Action = 'prompt' | 'promptAgain' | 'help' | 'helpAgain' | 'settle' | 'submit';

export interface Situation {
  // The interviewer is speaking, or the person is typing or offline. This is not silence.
  isBusy: boolean;
  // Silence ends nothing, and gets no reply.
  isPatient: boolean;
  // The person has asked for time.
  isThinking: boolean;
  hasAnswer: boolean;
  // Words have come since the last prompt.
  hasAdded: boolean;
  // The last words say that the answer is over.
  hasClosed: boolean;
  transcribedTo: number;
}

export class Turn {
  private promptedAt: number | null = null;
  private state: 'open' | 'settling' | 'settled' | 'submitted' = 'open';
  private speechAt = 0;
  private busyAt = 0;
  private settlingAt = 0;
  private helps = 0;
  private readonly clock: () => number;

  // All times are seconds on this clock.
  constructor(clock: () => number) {
    this.clock = clock;
  }

  get hasPaused(): boolean {
    return this.clock() - this.speechAt >= BREATH_S;
  }

  // A rhetorical question is seldom followed by so long a pause.
  get hasStopped(): boolean {
    return this.clock() - this.speechAt >= PAUSE_S;
  }

  // The person spoke at this time. Late text therefore does not prolong the wait.
  hear(at = this.clock()): void {
    this.speechAt = Math.max(this.speechAt, at);
    if (this.state === 'submitted' && at > this.settlingAt) this.state = 'open';
  }

  // Starts the silence again, and forgets a prompt.
  resume(): void {
    this.busyAt = this.clock();
    this.promptedAt = null;
    if (this.state === 'submitted') this.state = 'open';
  }

  settled(): void {
    this.state = 'settled';
  }

  next(situation: Situation): Action | null {
    if (situation.isBusy) this.busyAt = this.clock();
    if (situation.isBusy || this.state === 'settling' || this.state === 'submitted') return null;

    if (!this.isOver(situation)) {
      this.state = 'open';
      return situation.isPatient ? null : this.breakSilence(situation);
    }
    if (this.state === 'settled' && this.speechAt <= this.settlingAt) {
      this.state = 'submitted';
      return 'submit';
    }

    this.state = 'settling';
    this.settlingAt = this.clock();
    return 'settle';
  }

  private get silence(): number {
    return this.clock() - Math.max(this.speechAt, this.busyAt);
  }

  private isOver({ hasClosed, isPatient, isThinking, hasAnswer, hasAdded }: Situation): boolean {
    if (hasClosed) return this.silence >= (isPatient ? PATIENT_BREATH_S : BREATH_S);
    if (isPatient || isThinking || !hasAnswer || hasAdded || this.promptedAt === null) return false;
    return this.silence >= REPLY_S && this.clock() - this.promptedAt >= PROMPT_S;
  }

  private breakSilence(situation: Situation): Action | null {
    const isTranscribed = situation.transcribedTo >= this.speechAt - SPEECH_END_S;

    if (situation.isThinking || !situation.hasAnswer) {
      const help = Math.max(this.helps, situation.isThinking ? 1 : 0);
      if (!isTranscribed || this.silence < (HELP_S[help] ?? Infinity)) return null;
      this.helps = help + 1;
      this.resume();
      return help === 0 ? 'help' : 'helpAgain';
    }

    const isFirst = this.promptedAt === null;
    const pause = (isFirst ? PAUSE_S : LONGER_PAUSE_S) + (isTranscribed ? 0 : TRANSCRIPT_WAIT_S);
    if (this.silence < pause) return null;
    this.promptedAt = this.busyAt = this.clock();
    return isFirst ? 'prompt' : 'promptAgain';
  }
}
