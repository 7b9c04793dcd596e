// What the interviewer says around an answer: a prompt in the pause, or a word before the next
// question. A turn has one of the two, and it says back the person's own words where it can.
import { interviewerText as s } from '#messages';
import { aloud } from './aloud.svelte.ts';
import type { Answering } from './answering.svelte.ts';
import { invitesQuestions, questionBack } from './questionsBack.ts';
import { statementOf } from './reflection.ts';

export interface Prompt {
  text: string;
  // It is a statement, so "yes" agrees with it and announces nothing more.
  isReflection: boolean;
}

const inTurn = <T>(choices: Record<string, T>, turn: number): T | undefined => {
  const all = Object.values(choices);
  return all[turn % all.length];
};

export class Remarks {
  private readonly answering: Answering;
  // The open question, or else the last one.
  private asked = '';
  private turn = 0;
  private hasPrompted = false;
  private prepared = '';

  constructor(answering: Answering) {
    this.answering = answering;
  }

  begin(): void {
    const { prompt, room } = this.answering;
    this.asked = prompt;
    this.turn = room.view.answers.length;
    this.hasPrompted = false;
    this.prepared = '';

    this.prepare(this.invitation(), this.thanks());
    if (invitesQuestions(prompt))
      this.prepare(s.answers.invited, s.remarks.moreQuestions, s.farewell);
    if (this.turn === 0) this.prepare(s.remarks.promptAgain, s.answers.source, s.replies.repeat);
  }

  // Call it in a pause, when the voice takes no CPU time from the transcriber.
  prepareFor(draft: string): void {
    if (draft === this.prepared || this.hasPrompted) return;
    this.prepared = draft;
    this.prepare(this.reflection(draft));
  }

  prompt(draft: string): Prompt {
    const isAgain = this.hasPrompted;
    const reflection = isAgain ? '' : this.reflection(draft);
    this.hasPrompted = true;

    if (reflection) return { text: reflection, isReflection: true };
    if (questionBack(draft, this.asked)?.topic === 'invited') {
      return { text: s.remarks.moreQuestions, isReflection: false };
    }
    return { text: isAgain ? s.remarks.promptAgain : this.invitation(), isReflection: false };
  }

  // Empty after a prompt, which has acknowledged the answer.
  acknowledgement(answer: string): string {
    if (this.hasPrompted) return '';
    const reflection = this.reflection(answer);
    if (reflection && (!this.answering.voiceOn || aloud.isReady(reflection))) return reflection;
    // The thanks is prepared, and sounds while the reflection is synthesised.
    return `${this.thanks()} ${reflection}`.trim();
  }

  private reflection(answer: string): string {
    const statement = invitesQuestions(this.asked) ? '' : statementOf(answer);
    return (statement && inTurn(s.reflections, this.turn)?.({ statement })) ?? '';
  }

  private invitation(): string {
    return inTurn(s.prompts, this.turn) ?? '';
  }

  private thanks(): string {
    return inTurn(s.thanks, this.turn) ?? '';
  }

  private prepare(...texts: string[]): void {
    if (this.answering.voiceOn) texts.filter(Boolean).forEach((text) => aloud.prepare(text));
  }
}
