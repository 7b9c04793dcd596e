// The findings in an answer, and which of them the page asks about. It asks one thing at a time.
const TOPICS = ['age', 'family', 'health', 'belief', 'money'] as const;

// The id that all personal remarks of an answer share.
export const PERSONAL = 'leave-out';

interface Finding {
  about: string;
  id: string;
  from: number;
  to: number;
}

export interface WithFindings {
  tests_fail?: boolean;
  feedback: { next: { kind: string; about?: string }; leave_out?: readonly Finding[] };
}

// The personal remarks: one for each sentence, although a sentence can have several topics.
function remarks({ feedback }: WithFindings): Finding[] {
  const all = feedback.leave_out ?? [];
  const personal = all.filter(({ about }) => TOPICS.some((topic) => topic === about));
  return personal.filter((one, at) => personal.findIndex(({ from }) => from === one.from) === at);
}

export function topics({ feedback }: WithFindings): (typeof TOPICS)[number][] {
  return TOPICS.filter((topic) => feedback.leave_out?.some(({ about }) => about === topic));
}

export function doubtOf({ feedback }: WithFindings): 'conduct' | 'blame' | undefined {
  const { about } = feedback.next;
  return about === 'conduct' || about === 'blame' ? about : undefined;
}

// The findings that are shown in place of the next step, in the order of reading. Personal remarks
// wait for what is more urgent, and any other step waits for them, because one click settles them.
export function shownFindings(answer: WithFindings): Finding[] {
  const { next, leave_out = [] } = answer.feedback;
  if (doubtOf(answer)) return leave_out.filter(({ about }) => about === next.about);

  const isUrgent = answer.tests_fail || ['red_flag', 'check', 'language'].includes(next.kind);
  return isUrgent ? [] : remarks(answer);
}

export function replacesStep(answer: WithFindings): boolean {
  return shownFindings(answer).length > 0;
}

// The text without some sentences, which are in the order of reading. Offsets are code points.
export function without(text: string, sentences: readonly Pick<Finding, 'from' | 'to'>[]): string {
  const characters = Array.from(text);
  for (const { from, to } of [...sentences].reverse()) {
    const spaces = characters[to] === ' ' ? 1 : 0;
    characters.splice(from, to - from + spaces);
  }
  const rest = characters.join('').replaceAll(/ +$/gm, '');
  return rest.replaceAll(/\n{3,}/g, '\n\n').trim();
}
