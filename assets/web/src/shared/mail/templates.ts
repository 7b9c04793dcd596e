// Chooses the template and the recipients of the email after a decision.
import type { Outcome } from '../../api/hiring.ts';
import type { EmailText, TemplateName } from '../api/mail.ts';
import type { Recipient } from './mailing.ts';

export const OUTCOMES: readonly Outcome[] = ['decline', 'advance', 'offer', 'hold'];

export const TEMPLATE_OF: Record<Outcome, TemplateName> = {
  decline: 'rejection',
  advance: 'next_round',
  offer: 'offer',
  hold: 'on_hold',
};

// Candidates who get the same email. Without an outcome it starts empty.
export interface Group {
  outcome: Outcome | 'blank';
  people: Recipient[];
}

// One group for each kind of decision, so that no candidate gets another's news.
export function byOutcome(all: readonly Recipient[]): Group[] {
  return [...OUTCOMES, 'blank' as const]
    .map((outcome) => ({
      outcome,
      people: all.filter((one) => (one.outcome ?? 'blank') === outcome),
    }))
    .filter(({ people }) => people.length > 0);
}

// Whether they have heard of the latest decision.
export function isInformed({ sent, decided_at, told }: Recipient): boolean {
  return told || sent.some(({ at, mail }) => mail !== 'failed' && at >= (decided_at ?? ''));
}

export function mailTo(email: string, { subject, text }: EmailText): string {
  const address = encodeURIComponent(email).replace('%40', '@');
  const body = encodeURIComponent(text.replace(/\r?\n/g, '\r\n'));
  return `mailto:${address}?subject=${encodeURIComponent(subject)}&body=${body}`;
}
