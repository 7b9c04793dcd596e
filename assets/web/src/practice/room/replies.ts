// The interviewer's reply to a question back. Each is true whatever the job, and whatever was asked:
// none agrees to something that only the form of the question has shown.
import { interviewerText } from '#messages';
import type { QuestionBack } from './questionsBack.ts';
import { termAskedAbout } from './terms.ts';

const s = interviewerText.answers;

export interface Setting {
  // The interviewer's question.
  asked: string;
  speaks: boolean;
  isFollowUp: boolean;
  // A language model reads the answers.
  hasReader: boolean;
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
      const term = termAskedAbout(text, setting.asked);
      return term ? interviewerText.terms[term] : s.meaning;
    }
    case 'line': {
      const line = /“(.+)”/.exec(setting.asked)?.[1];
      return line ? s.line({ line }) : s.either;
    }
    case 'source':
      return /\byour (CV|r[eé]sum[eé])/i.test(setting.asked) ? s.sourceInCv : s.source;
    case 'privacy':
      return setting.hasReader ? `${s.privacy} ${s.reader}` : s.privacy;
    case 'invited':
      return setting.invitedBefore % 2 === 0 ? s.invited : s.invitedAgain;
    default:
      return s[topic];
  }
}

// A request for other words or another pace gets the same words, and a reply that says so.
export function repetitionFor(request: string): 'repeat' | 'reword' | 'pace' {
  if (/\b(rephras|clarif|explain|mean|understand)/i.test(request)) return 'reword';
  return /\b(slow|louder|speak up)/i.test(request) ? 'pace' : 'repeat';
}
