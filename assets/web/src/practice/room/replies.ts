// The interviewer's reply to a question back. Each is true whatever the job, and whatever was asked.
import { interviewerText } from '#messages';
import type { QuestionBack } from './questionsBack.ts';

const s = interviewerText.answers;

// Words of common questions, which the interviewer can explain.
const TERMS: Record<keyof typeof interviewerText.terms, RegExp> = {
  conflict: /\b(conflict|disagree)/,
  weakness: /\bweak/,
  strength: /\bstrength/,
  leadership: /\blead(ership|er|ing)?\b/,
  initiative: /\b(initiative|above and beyond)/,
  failure: /\b(fail|mistake)/,
  challenge: /\b(challeng|difficult situation|demanding)/,
  achievement: /\b(achiev|accomplish)/,
  pressure: /\b(pressure|stress)/,
  prioritise: /\bprioriti/,
  stakeholder: /\bstakeholder/,
  criticism: /\b(criticism|feedback)/,
};

export interface Setting {
  speaks: boolean;
  isFollowUp: boolean;
  // The main questions after this one.
  questionsLeft: number;
  // The person's earlier questions about the employer, after they were invited.
  invitedBefore: number;
}

export function replyTo({ topic, text }: QuestionBack, setting: Setting): string {
  switch (topic) {
    case 'length':
      if (setting.isFollowUp) return s.lengthOfReply;
      return setting.speaks ? s.lengthSpoken : s.lengthTyped;
    case 'remaining':
      return setting.questionsLeft === 0
        ? s.noneLeft
        : s.remaining({ count: setting.questionsLeft });
    case 'meaning': {
      const names = Object.keys(TERMS) as (keyof typeof TERMS)[];
      const term = names.find((name) => TERMS[name].test(text.toLowerCase()));
      return term ? interviewerText.terms[term] : s.meaning;
    }
    case 'invited':
      return setting.invitedBefore % 2 === 0 ? s.invited : s.invitedAgain;
    default:
      return s[topic];
  }
}
