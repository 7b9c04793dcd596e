// The interviewer of a mock interview. It connects the turn-taking to the microphone, the voice and
// the draft. A coached practice does not load it.
import type { Id, TimedWord } from '../../api/types.ts';
import type { Pcm } from '../../speech/kept.ts';
import type { Talk } from '../../speech/voice.ts';
import { interviewerText as s } from '#messages';
import { aloud } from './aloud.svelte.ts';
import type { Answering } from './answering.svelte.ts';
import { accepts, closingOf, closingOfQuestions, confirms, declines } from './closing.ts';
import { Conversation } from './conversation.svelte.ts';
import { ECHO_S } from './echo.ts';
import { letters } from './omissions.ts';
import { invitesQuestions, isUnanswered } from './questionsBack.ts';
import { Remarks } from './remarks.ts';
import { isStalling } from './requests.ts';
import { Take, textOf } from './take.ts';
import { type Action, Turn } from './turn.ts';

// The end of a word comes after the key that submits.
const TAIL_MS = 250;
// The time to read a farewell that is not spoken.
const FAREWELL_MS = 2_000;
// A passage ends with this much silence.
const PASSAGE_TAIL_S = 0.3;
// A "next question" that ends this early was meant for the question before.
const LEFTOVER_S = 2.5;
// Words that begin this early still belong to the answer before.
const OVERLAP_S = 2;
// A person who has talked for longer than this has probably turned to the new question.
const OVERLAP_END_S = 30;
// Faint talk may be a television, so after this many remarks only the screen mentions it.
const FAINT_REMARKS_MAX = 2;
// A gap of this many 80 ms pieces is not inside a word: the one in "pumpkin" can last two.
const GAP_PIECES = 3;
// The gap is awaited this long after an utterance.
const GAP_WAIT_S = 1;
// Fewer words may be a misheard request, so they do not replace an answer that was set aside.
const NEW_START_WORDS = 5;
// What the server writes for speech that it could not transcribe.
const INAUDIBLE = '[inaudible]';

// Something that the interviewer has said into a silence.
interface Remark {
  text: string;
  at: number;
  isPrompt: boolean;
  isReflection?: boolean;
}

export class Interviewer {
  readonly conversation: Conversation;
  // Of the open question, or else of the last one.
  take = $state.raw<Take | null>(null);
  // What it says before the question: a greeting or an acknowledgement.
  opening = $state('');
  farewell = $state('');
  hasLeft = $state(false);
  hasSkipped = false;

  private readonly answering: Answering;
  private readonly remarks: Remarks;
  // The interview had begun before this page was loaded.
  private readonly isResumed: boolean;
  private turn = new Turn(() => 0);
  // The questions during which it has remarked on faint talk.
  private faintIn: readonly Id[] = [];
  // It has ended the open answer itself, or the one before.
  private hasEndedAnswer = false;
  private mayOverlap = $state(false);
  private hasApologised = false;
  private hasAskedAgain = false;
  // The quiet pieces in a row since it last spoke.
  private gap = 0;
  private remark = $state.raw<Remark | null>(null);
  private isEditing = $state(false);
  private spokeAt = $state(0);
  private silence = $state({ isPause: false, isStop: false });
  // Counts the final passages. One that is all echo changes only the take, which is not reactive.
  private passages = $state(0);

  // For long enough that the interviewer may reply.
  hasPaused = $derived.by(() => this.silence[this.conversation.isUnsure ? 'isStop' : 'isPause']);
  // The person's spoken words in the answer, including those that may still change.
  private words = $derived.by((): TimedWord[] => {
    void this.passages;
    const { room, listening } = this.answering;
    const final = room.draft === '' ? [] : (this.take?.words() ?? []);
    return [...final, ...(this.take?.partialWords(listening.partial) ?? [])];
  });
  private response = $derived(
    textOf(this.words.filter(([, start]) => start >= (this.remark?.at ?? Infinity))),
  );
  private hasAnswer = $derived.by(() => {
    const text = this.answering.text.replaceAll(INAUDIBLE, '');
    return !isStalling(text) && !isUnanswered(text, this.answering.prompt);
  });
  // The spoken words at the end of the text that say that it is over.
  private closing = $derived.by(() => {
    const text = this.answering.text.trimEnd();
    const { remark, response } = this;
    if (remark?.isPrompt && declines(response) && text.endsWith(response)) return response;
    const closing = (invitesQuestions(this.answering.prompt) ? closingOfQuestions : closingOf)(
      text,
    );
    return letters(textOf(this.words)).endsWith(letters(closing)) ? closing : '';
  });
  reply = $derived.by(() => {
    const { remark } = this;
    const isOpen = remark && this.response === '' && !(remark.isPrompt && this.spokeAt > remark.at);
    return isOpen && this.answering.isOn ? remark.text : this.conversation.reply;
  });
  // The answer begins with words that were meant for the question before.
  hasOverlap = $derived(
    this.mayOverlap && !isStalling(textOf(this.words.filter(([, start]) => start < OVERLAP_S))),
  );
  isPrompting = $derived(this.remark?.isPrompt === true && this.reply === this.remark.text);
  // Silence must not send an answer that is being edited.
  isPatient = $derived.by(() => this.answering.isPatient || this.isEditing);

  constructor(answering: Answering) {
    this.answering = answering;
    this.isResumed = answering.room.view.state === 'live';
    this.remarks = new Remarks(answering);
    this.conversation = new Conversation(answering, this);
    answering.dictation.onpassage = (at) => this.hearPassage(at);
    answering.dictation.openMicrophone = {
      final: (passage) => {
        this.passages += 1;
        return this.take?.withoutEcho(passage) ?? passage.text;
      },
      partial: (text) => textOf(this.take?.partialWords(text) ?? []),
      settle: async () => {
        if (!this.turn.hasPaused) await new Promise((done) => setTimeout(done, TAIL_MS));
        await this.settle();
      },
    };
  }

  get isLeftover(): boolean {
    return this.answering.isOn && this.spokeAt > 0 && this.spokeAt < LEFTOVER_S;
  }

  begin(question: Id): void {
    const { room, dictation } = this.answering;
    const earlier = this.take?.question === question ? this.take : null;
    this.opening = earlier || this.answering.explainsCode ? '' : this.chooseOpening();
    this.mayOverlap = this.hasEndedAnswer;
    this.hasSkipped = this.hasEndedAnswer = this.hasApologised = this.hasAskedAgain = false;

    const take = earlier ?? new Take(room.id, question, () => dictation.passages());
    this.take = take;
    this.turn = new Turn(() => take.now);
    this.spokeAt = 0;
    this.conversation.reset(take);
    this.remarks.begin();
    this.resume(false);
  }

  // The person has done something other than speak, so the silence starts again.
  resume(isEditing = this.isEditing): void {
    this.isEditing = isEditing;
    this.remark = null;
    this.turn.resume();
  }

  // The answer's first words were meant for this question, however early they came.
  dismissOverlap(): void {
    this.mayOverlap = false;
  }

  // Notes when the text is spoken, so that its echo can be left out.
  async say(text: string): Promise<void> {
    const { take } = this;
    const utterance = { text, from: Infinity, to: Infinity };
    take?.utterances.push(utterance);
    this.gap = 0;
    await aloud.say(text, () => (utterance.from = take?.now ?? 0));
    utterance.to = take?.now ?? 0;
  }

  async sayFarewell(): Promise<void> {
    if (this.farewell) return;
    this.farewell = s.farewell;

    if (this.answering.voiceOn && aloud.possible) await aloud.say(s.farewell);
    else if (this.answering.speaks) await new Promise((done) => setTimeout(done, FAREWELL_MS));
    this.hasLeft = true;
  }

  // Resolves when all audio so far has its final text. Later audio goes into a new stream.
  settle(): Promise<void> {
    const { listening } = this.answering;
    const wasMuted = listening.muted;
    listening.mute(true);
    const settled = listening.settled();
    listening.mute(wasMuted);
    return settled;
  }

  // Takes the closing words out of a draft that is about to be sent. True if there were any.
  takeClosing(): boolean {
    return this.takeEnd(this.closing);
  }

  // Each piece of audio advances the clock.
  hear(talk: Talk, pcm: Pcm, level: number): void {
    const { take, turn, answering, conversation } = this;
    if (!take) return;
    take.add(talk, pcm.length);

    const sinceUtterance = take.now - (take.utterances.at(-1)?.to ?? -Infinity);
    if (sinceUtterance > 0 && sinceUtterance < GAP_WAIT_S) this.cutAfterEcho(level);
    if (sinceUtterance < ECHO_S) answering.detector.limit(pcm, level);
    else if (answering.detector.isSpeech(level)) this.spokeAt = take.now;
    // Words count too, because a soft voice can stay below the level of speech.
    this.spokeAt = Math.max(this.spokeAt, (this.words.at(-1)?.[2] ?? 0) - PASSAGE_TAIL_S);
    turn.hear(this.spokeAt);
    this.silence.isPause = turn.hasPaused;
    this.silence.isStop = turn.hasStopped;

    const canHear = answering.isOn && answering.room.link.state === 'open';
    const isBusy = !canHear || answering.isReading || answering.isBusy || conversation.hasPending;
    if (!isBusy) this.remarkOnLostWords(take);
    if (this.hasPaused && answering.dictation.soft === '')
      this.remarks.prepareFor(answering.room.draft);

    const action = turn.next({
      isBusy,
      isPatient: this.isPatient,
      isThinking: conversation.isThinking,
      hasAnswer: this.hasAnswer,
      hasAdded: this.response !== '',
      hasClosed: this.closing !== '',
      transcribedTo: take.transcribedTo,
    });
    // This piece must join its stream before an action ends that stream.
    if (action) queueMicrotask(() => void this.act(action, take.now));
  }

  // Gives the loudspeaker a passage of its own. Of two voices in one, a transcriber may drop one.
  private cutAfterEcho(level: number): void {
    if (this.gap === GAP_PIECES) return;
    this.gap = this.answering.detector.hasFaded(level) ? this.gap + 1 : 0;
    if (this.gap === GAP_PIECES) queueMicrotask(() => void this.settle());
  }

  private remarkOnLostWords({ question, now }: Take): void {
    const { answering, faintIn } = this;
    if (this.isPatient || !this.hasPaused || this.closing !== '') return;

    const mayRemark = !faintIn.includes(question) && faintIn.length < FAINT_REMARKS_MAX;
    const isFaint = mayRemark && answering.detector.isFaint;
    const isUnclear = answering.dictation.soft === '' && answering.text.endsWith(INAUDIBLE);
    if (isFaint) this.faintIn = [...faintIn, question];
    else if (isUnclear && !this.hasAskedAgain) this.hasAskedAgain = true;
    else return;

    const text = isFaint ? s.remarks.faint : s.remarks.unclear;
    this.resume();
    this.remark = { text, at: now, isPrompt: false };
    void answering.speak(text);
  }

  private async act(action: Action, at: number): Promise<void> {
    const { turn, answering } = this;
    this.hasEndedAnswer = action === 'submit';
    if (action === 'submit') {
      const isShort = answering.text.split(' ').length < NEW_START_WORDS;
      if (isShort && this.closing === '') this.conversation.undo();
      return answering.submit();
    }
    if (action === 'settle') return this.settle().then(() => turn.settled());

    // Silence must not send the end of one answer as the whole of the next.
    if (action === 'prompt' && this.hasOverlap && !this.hasApologised && at < OVERLAP_END_S) {
      this.hasApologised = true;
      return this.conversation.grant('overlap');
    }

    if (action === 'prompt' || action === 'promptAgain') {
      this.remark = { ...this.remarks.prompt(answering.room.draft), at, isPrompt: true };
    } else {
      this.remark = { text: this.hasAnswer ? s.stillHere : s.remarks[action], at, isPrompt: false };
    }
    await answering.speak(this.remark.text);
  }

  private hearPassage(at: number): void {
    const { remark, response } = this;
    // Agreement adds nothing to the answer and does not end it, so the silence after it decides.
    if (remark?.isReflection && confirms(response) && this.takeEnd(response)) return;
    // "Yes" accepts what the interviewer has offered: more time, or the question again.
    if (remark && accepts(response) && this.takeEnd(response)) {
      return this.conversation.request(remark.text === s.remarks.help ? 'repeat' : 'think');
    }

    const isHelp = remark?.isPrompt === false && !closingOf(response);
    const declinesHelp = remark?.text === s.remarks.help && declines(response);
    if (isHelp && (declinesHelp || isStalling(response)) && this.takeEnd(response)) {
      return this.resume();
    }
    this.conversation.hear(at);
  }

  private takeEnd(end: string): boolean {
    const { room } = this.answering;
    const draft = room.draft.trimEnd();
    if (end === '' || !draft.endsWith(end)) return false;

    this.take?.omit(end);
    room.type(
      draft
        .slice(0, -end.length)
        .trimEnd()
        .replace(/[,;:]$/, '.'),
    );
    return true;
  }

  private chooseOpening(): string {
    const { view, question } = this.answering.room;
    if (this.hasSkipped) return s.skipped;
    if (!this.take) return this.isResumed ? s.welcomeBack : s.greeting;
    if (question?.because?.rule === 'probe.declined') return s.noExample;

    const answer = view.answers.findLast(({ question_id }) => question_id === this.take?.question);
    return this.remarks.acknowledgement(answer?.text ?? '');
  }
}
