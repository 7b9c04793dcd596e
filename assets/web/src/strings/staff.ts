// Screen text for interviewers and managers: tasks, the lobby, asking questions and insights.
import type { Task } from '../api/hiring.ts';

const many = (n: number, one: string, more: string): string => `${n} ${n === 1 ? one : more}`;

export const staffText = {
  tasks: {
    title: 'Your tasks',
    none: 'You’re all caught up. Interviews appear here the day before they take place.',
    toPositions: 'Go to positions',
    noneNow: 'You’re all caught up for today.',
    remind: 'Reminder',
    today: (time: string): string => `Today at ${time}`,
    about: {
      interview: (when: string, people: string): string => (people ? `${when}, with ${people}` : when),
      card: (when: string): string => `Interview on ${when}`,
      cards_missing: (_when: string, people: string): string =>
        people ? `Waiting for scorecards from ${people}` : 'Waiting for scorecards',
      decision: (when: string): string => `Interview on ${when}, awaiting decision`,
      contest: () => 'The candidate reported a mistake in the transcript',
      replace_interviewer: (when: string, people: string): string =>
        `${when}. Account disabled: ${people}`,
    } as Record<Task['kind'], (when: string, people: string) => string>,
    acts: {
      interview: 'Open interview',
      card: 'Complete your scorecard',
      cards_missing: 'View outstanding scorecards',
      decision: 'Decide',
      contest: 'Review correction',
      replace_interviewer: 'Replace interviewer',
    } satisfies Record<Task['kind'], string>,
    actOn: (act: string, title: string): string => `${act}: ${title}`,
    away: 'Snooze',
    awayNamed: (title: string): string => `Snooze: ${title}`,
    put: 'Snoozed until tomorrow.',
    back: (n: number): string => `Show ${many(n, 'snoozed task', 'snoozed tasks')}`,
  },

  panel: {
    people: 'Participants',
    parts: { interviewer: 'interviewer', candidate: 'candidate', observer: 'observer' } as Record<
      string,
      string
    >,
    plan: (questions: number, minutes: number, extra: boolean): string =>
      minutes === 0 ? many(questions, 'question', 'questions')
        : `${many(questions, 'question', 'questions')}, about ${many(minutes, 'minute', 'minutes')}` +
          (extra
        ? ' including extra time'
        : ''),
    noPlan: 'No questions are planned. You can enter them during the interview.',
    tight: 'The questions need more time than there is, so decide which to skip.',
    keepFree: (minutes: number, planned: number): string =>
      `Allow ${minutes} minutes instead of ${planned}: the candidate requested extra time.`,
    asks: 'Requested adjustments',
  },

  asking: {
    title: 'Ask the candidate',
    label: 'Your question',
    ask: 'Ask',
    empty: 'Enter a question first.',
    before: 'Review this question before you ask it. Only you can see this message.',
    wasAsked: 'About the question you just asked. Only you can see this message.',
    planned: 'Planned questions not yet asked',
  },

  interviewer: {
    title: 'Interviewer insights',
    talk: (share: string): string => `Interviewers spoke ${share} of the words.`,
    open: 'Open questions',
    closed: 'Closed questions',
    leading: 'Leading questions',
    none: 'No questions were asked.',
    kit: 'Kit questions',
    kitShare: (asked: number, all: number): string => `${asked} of ${all} were asked.`,
    missed: 'Not asked:',
    unlawful: 'Questions to review',
    instead: 'Ask instead:',
    partial: 'This interview is too long to analyse in full.',
  },
};
