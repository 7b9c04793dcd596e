// Screen text for a member of a group.
const LIST = new Intl.ListFormat('en');
const questions = (count: number): string => `${count} ${count === 1 ? 'question' : 'questions'}`;

export const memberText = {
  coaches: (all: readonly { display_name: string }[]): string =>
    LIST.format(all.map((one) => one.display_name)) || 'Your group’s next coach',
  assignments: 'Assignments',
  assignment: 'Assignment',
  joined: (groups: string[]): string =>
    `You have joined ${LIST.format(groups.map((name) => `“${name}”`))}. ` +
    'Assignments will appear here.',
  more: (count: number): string => `${count} more to do`,
  finished: (count: number): string => `${count} handed in`,
  size: (count: number, isMock: boolean): string =>
    isMock ? `Mock interview, ${questions(count)}` : questions(count),
  note: 'Your coach’s note',
  due: (when: string): string => `Due ${when}`,
  overdue: (when: string): string => `Was due ${when}. You can still hand it in.`,
  reminded: (when: string): string => `Your coach sent a reminder on ${when}.`,
  steps: {
    start: 'Start',
    resume: 'Continue',
    handIn: 'Hand in',
    read: 'Read comments',
    again: 'Try again',
    view: 'View',
  },
  states: {
    unread: 'New review',
    overdue: 'Overdue',
    private: 'Not handed in',
    handedIn: 'Handed in',
    reviewed: 'Reviewed',
  },
  private: (coaches: string): string => `${coaches} cannot see this practice until you hand it in.`,
  noAnswers: 'Answer at least one question to hand in.',
  archived: 'This group is archived, so it takes no more hand-ins.',
  waiting: (coaches: string): string => `${coaches} can read it now. Comments will appear here.`,
  noComments: 'Your coach has reviewed this, and left no comments.',
  againFirst: 'Try again first',
  latest: 'Open your latest try',
  handedInAt: (when: string): string => `Handed in ${when}`,
  rounds: (count: number): string => `Your hand-ins (${count})`,
  round: (number: number, when: string): string => `Round ${number}, ${when}`,
  thisRound: '(this one)',
  onWhole: 'On the whole practice',
  retryAnswer: 'Try this answer again',
  automatic: 'Automatic feedback',
  pointsOnly: 'Key points and example',
  earlier: (count: number): string =>
    `Your coach’s ${count === 1 ? 'comment' : `${count} comments`} from last time`,
  earlierFailed: 'Your coach’s comments could not be loaded.',
  handIn: {
    title: (assignment: string): string => `Hand in “${assignment}”`,
    included: (coaches: string): string => `${coaches} will see`,
    unanswered: (count: number): string => `You have not answered ${questions(count)}:`,
    late: (when: string): string => `This was due ${when}, so it will be marked as late.`,
    round: (number: number): string =>
      `This will be round ${number}. Your earlier hand-ins and their comments stay.`,
    pending: 'Some feedback is not ready yet. They will see it when it is, so you need not wait.',
    later: 'Anyone who coaches this group later sees it too. You can take it back at any time.',
    refused:
      'This could not be handed in: the group is archived, or you have reached the limit of ' +
      'rounds. Reload the page, or take back an earlier round.',
    done: 'Handed in.',
  },
  takeBack: {
    action: 'Take back',
    title: 'Take back this hand-in?',
    text: 'Coaches can then no longer read it. You keep your answers and their comments.',
    again: 'If you hand it in again, it gets a new date and may count as late.',
    final: 'This group is archived, so you cannot hand it in again.',
    done: 'Taken back.',
  },
};
