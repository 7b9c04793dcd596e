// What a person asks of the interviewer during one answer of a mock interview, and the replies.
import { Drafts } from '../../lib/storage.ts';
import { session } from '../../session.svelte.ts';
import { joined } from '../../speech/measure.ts';
import { interviewerText as s } from '#messages';
import type { Answering, Trigger } from './answering.svelte.ts';
import type { Interviewer } from './interviewer.svelte.ts';
import { endsAnswer, meantAs, type QuestionBack, questionBack } from './questionsBack.ts';
import { repetitionFor, replyTo } from './replies.ts';
import type { Request } from './requestPhrases.ts';
import { completes, isStalling, sift } from './requests.ts';
import { abandonedKey } from './storageKeys.ts';
import type { Take } from './take.ts';

// `overlap` repeats a question that the person talked over. `reword` and `pace` repeat it too.
type Granted = Exclude<Request, 'skip'> | 'overlap' | 'reword' | 'pace';

// A question back that has had its reply.
interface Answered {
  question: QuestionBack;
  reply: string;
}

interface Abandoned {
  text: string;
  seconds: number;
  // A reload keeps only the text.
  restoreTake?: () => void;
}

// A question back that was taken out of the answer. It can be put back in its place.
interface TakenOut {
  question: QuestionBack;
  restoreTake: () => void;
}

export class Conversation {
  // The request that was granted last, until the person goes on.
  private granted = $state.raw<Granted | Answered | null>(null);
  // A spoken request. It waits for a pause, so that the interviewer never talks over the person.
  private pending = $state.raw<Request | QuestionBack | null>(null);
  private takenOut = $state.raw<TakenOut | null>(null);
  private abandoned = $state.raw<Abandoned | null>(null);
  // Words from before a button was pressed are still being transcribed.
  private settling = $state.raw<Promise<void> | null>(null);
  private lastWords = '';
  // The start of the draft whose questions have had their reply.
  private replied = '';
  // The replies so far to questions that the interviewer has invited.
  private invited = 0;
  private key = '';
  private readonly drafts: Drafts;
  private readonly answering: Answering;
  private readonly interviewer: Interviewer;

  canUndo = $derived(this.abandoned !== null);
  hasPending = $derived(this.pending !== null);
  // What is pending may be a rhetorical question, so a breath is too short a pause.
  isUnsure = $derived(typeof this.pending === 'object' && this.pending?.isClear === false);
  // The clock stops, and silence does not end the answer.
  isWaiting = $derived.by(() => {
    if (this.settling) return true;
    return this.granted !== null && isStalling(this.answering.dictation.soft);
  });
  // A guess can be undone for the whole answer, and a clear question until the person goes on.
  canPutBack = $derived(!!this.takenOut && (this.isWaiting || !this.takenOut.question.isClear));
  // After a question that tends to end an answer, silence gets the usual prompt.
  isThinking = $derived.by(() => {
    const topic = typeof this.granted === 'object' ? this.granted?.question.topic : null;
    return this.isWaiting && topic !== 'invited' && topic !== 'verdict';
  });
  reply = $derived(this.granted && this.isWaiting ? this.replyTo(this.granted) : '');

  constructor(answering: Answering, interviewer: Interviewer) {
    this.answering = answering;
    this.interviewer = interviewer;
    this.drafts = new Drafts(answering.room.id);
  }

  reset({ question }: Take): void {
    this.goOn();
    this.settling = this.takenOut = null;
    this.replied = '';
    this.invited = 0;

    this.key = abandonedKey(question);
    const text = this.drafts.read(this.key);
    this.abandoned = text ? { text, seconds: 0 } : null;
  }

  request(request: Request): void {
    this.pending = request;
    this.lastWords = '';
  }

  // Call it when the person has paused.
  grantPending(): void {
    if (this.pending === 'skip') void this.answering.submit();
    else if (typeof this.pending === 'string') this.grantWorded(this.pending);
    else if (this.pending) this.answer(this.pending);
  }

  goOn(): void {
    this.granted = this.pending = null;
    this.lastWords = '';
  }

  // A request by button.
  async ask(request: Granted): Promise<void> {
    const { room } = this.answering;
    const { take } = this.interviewer;
    if (!take) return;
    this.grant(request);
    const settling = (this.settling = this.interviewer.settle());
    await settling;
    if (request === 'restart' && take === this.interviewer.take && !room.sending) {
      this.abandon(room.draft, take.omitAll());
      room.type('');
    }
    if (this.settling === settling) this.settling = null;
  }

  // A spoken passage has been added to the draft at this offset.
  hear(addedAt: number): void {
    const { room } = this.answering;
    const { take } = this.interviewer;
    if (!take) return;
    const passage = room.draft.slice(addedAt);
    this.correctGuess(take, passage);
    const passageAt = Math.max(0, room.draft.length - passage.length);
    if ((this.granted || this.pending) && completes(this.lastWords, passage)) {
      take.omit(passage);
      return room.type(room.draft.slice(0, passageAt));
    }
    const open = this.takeRequests(take, passageAt) ?? this.spokenQuestion();
    if (open) this.pending = open;
    else if (!this.settling) this.goOn();
  }

  // Takes the requests out of a draft that is about to be sent. True if it must not be sent.
  intercept(trigger: Trigger): boolean {
    const { take } = this.interviewer;
    const before = this.abandoned;
    const hasClosed = this.interviewer.takeClosing();
    const pending = typeof this.pending === 'string' ? this.pending : null;
    const open = (take && this.takeRequests(take, 0)) ?? pending;
    this.pending = null;

    if (trigger === 'finish') {
      this.undoIfEmpty();
      return false;
    }
    if (hasClosed || open === 'skip') return !this.moveOn();
    const question = open ? null : this.questionBefore(trigger);
    if (open) this.grantWorded(open);
    else if (question) this.answer(question);
    // The person sees what a new start has removed while it can still be undone.
    return open !== null || question !== null || this.abandoned !== before;
  }

  // Enter sends a typed request or question, as in a chat. False if the draft does not end with one.
  enter(): boolean {
    const { room, isBusy } = this.answering;
    if (isBusy || (sift(room.draft).open ?? this.question()) === null) return false;
    void this.answering.submit('enter');
    return true;
  }

  // Puts the abandoned words back, before any that came since.
  undo(): void {
    const { abandoned, answering } = this;
    if (!abandoned) return;
    abandoned.restoreTake?.();
    answering.room.type(joined(abandoned.text, answering.room.draft));
    answering.seconds += abandoned.seconds;
    this.abandoned = null;
    this.drafts.write(this.key, null);
    this.granted = 'think';
  }

  // For a question that was part of the answer after all.
  putBack(): void {
    const { room } = this.answering;
    if (!this.takenOut) return;
    const { question, restoreTake } = this.takenOut;
    const at = Math.min(question.from, room.draft.length);

    restoreTake();
    this.replied = joined(room.draft.slice(0, at), question.text);
    room.type(joined(this.replied, room.draft.slice(at).trimStart()));
    this.takenOut = null;
    this.goOn();
  }

  // A new start replaces an answer only once it has words of its own.
  undoIfEmpty(): void {
    if (isStalling(this.answering.room.draft)) this.undo();
  }

  // The question back at the end of the draft, unless it has had its reply.
  private question(): QuestionBack | null {
    const { room, prompt } = this.answering;
    const repliedTo = room.draft.startsWith(this.replied) ? this.replied.length : 0;
    return questionBack(room.draft, prompt, repliedTo);
  }

  // Done sends a real answer whole. Of the invited questions, only the first waits for its reply.
  private questionBefore(trigger: Trigger): QuestionBack | null {
    const question = this.question();
    if (!question || trigger === 'enter') return question;

    const hasReplied = question.topic === 'invited' && this.invited > 0;
    return hasReplied || endsAnswer(this.answering.room.draft, question) ? null : question;
  }

  // A patient interviewer does not speak into a pause on a guess.
  private spokenQuestion(): QuestionBack | null {
    const question = this.question();
    const isGuess = question?.isKept === true && !question.isClear;
    return isGuess && this.answering.isPatient ? null : question;
  }

  private answer(question: QuestionBack): void {
    const { room, speaks, prompt } = this.answering;
    const { take } = this.interviewer;
    const reply = replyTo(question, {
      asked: prompt,
      speaks,
      hasReader: !!session.me?.careful_reader,
      isFollowUp: !!room.question?.because?.about,
      questionsLeft: room.left.filter(({ asked_seq }) => asked_seq === null).length,
      invitedBefore: this.invited,
    });
    if (question.topic === 'invited') this.invited += 1;
    if (question.from === 0) this.interviewer.dismissOverlap();

    if (take && !question.isKept) this.takeOut(take, question);
    this.replied = room.draft.trimEnd();
    this.lastWords = '';
    this.grant({ question, reply });
  }

  // The first words after a reply can show whether the question was rhetorical.
  private correctGuess(take: Take, passage: string): void {
    const question = typeof this.granted === 'object' ? this.granted?.question : null;
    if (!question || question.isClear || question.topic === 'invited') return;

    const meant = meantAs(passage);
    const isOut = this.takenOut?.question === question;
    if (meant === 'answer' && isOut) this.putBack();
    else if (meant === 'question' && !isOut) this.takeOut(take, question);
  }

  private takeOut(take: Take, question: QuestionBack): void {
    const { room } = this.answering;
    const { from, text } = question;
    this.takenOut = { question, restoreTake: take.setAside(text) };
    room.type(room.draft.slice(0, from) + room.draft.slice(from + text.length).trimStart());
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
    this.answering.room.type(answer);
    return open;
  }

  // A second new start adds to what the first has set aside.
  private abandon(text: string, restoreTake: () => void): void {
    const earlier = this.abandoned;
    const { seconds } = this.answering;
    this.answering.seconds = 0;
    this.takenOut = null;
    if (text.trim() === '') return;

    this.abandoned = {
      text: joined(earlier?.text ?? '', text),
      seconds: (earlier?.seconds ?? 0) + seconds,
      restoreTake: () => {
        restoreTake();
        earlier?.restoreTake?.();
      },
    };
    this.drafts.write(this.key, this.abandoned.text);
  }

  // True if there is an answer to send. Only a question without one is skipped.
  private moveOn(): boolean {
    const { room } = this.answering;
    this.undoIfEmpty();
    if (!isStalling(room.draft)) return true;

    if (this.interviewer.isLeftover) this.interviewer.resume();
    else this.answering.skip();
    return false;
  }

  private grantWorded(request: Exclude<Request, 'skip'>): void {
    this.grant(request === 'repeat' ? repetitionFor(this.lastWords) : request);
  }

  grant(request: Granted | Answered): void {
    this.pending = null;
    this.granted = request;
    this.interviewer.resume();
    void this.answering.speak(this.replyTo(request));
  }

  private replyTo(request: Granted | Answered): string {
    if (typeof request === 'object') return request.reply;
    const repeats = request !== 'think' && request !== 'restart';
    return joined(s.replies[request], repeats ? this.answering.prompt : '');
  }
}
