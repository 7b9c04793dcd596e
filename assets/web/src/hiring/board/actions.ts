// The actions on one candidate: the next steps as buttons, and all others in a menu.
import { hiring, type Position } from '../../api/hiring.ts';
import type { PipelineRow, Stage } from '../../shared/api/pipeline.ts';
import { dateTime } from '../../formats.ts';
import { mayBeHeld } from '../../shared/schedule/held.ts';
import { boardText, positions } from '#messages';
import type { Action } from '../../ui/ActionMenu.svelte';
import {
  allows,
  currentInterview,
  hasRecord,
  isArchived,
  isUnconfirmed,
  isUpcoming,
  needsTime,
  roundTitle,
  type Step,
} from './rules.ts';
import type { Workflow } from './workflow.svelte.ts';

// A candidate in one position, for a viewer who manages it.
export interface Application {
  position: Position;
  row: PipelineRow;
  workflow: Workflow;
}

export interface Actions {
  buttons: Action[];
  // Whether the first button is a step that is due.
  isDue: boolean;
  menu: Action[];
}

const s = boardText.actions;
const { names } = s;

const BUTTONS: Record<Stage, string[]> = {
  new: [names.book, names.shortlist, names.rejected],
  to_schedule: [names.book, names.schedule],
  choosing_time: [names.book, names.schedule],
  scheduled: [s.room, s.reschedule],
  in_progress: [s.room],
  awaiting_scorecards: [s.debrief],
  awaiting_decision: [s.debrief],
  passed: [names.offer, s.debrief],
  on_hold: [s.debrief],
  offer: [names.write],
  hired: [boardText.position.close, names.write],
  offer_declined: [names.write],
  rejected: [names.keep, names.reinstate],
  withdrawn: [names.reinstate],
  no_show: [names.book, names.schedule],
};
const NOTHING_DUE: Stage[] = [
  'choosing_time',
  'offer',
  'hired',
  'offer_declined',
  'rejected',
  'withdrawn',
];

// Joins groups of actions, with a hairline between them.
export function divided(groups: Action[][]): Action[] {
  return groups
    .filter((group) => group.length > 0)
    .flatMap((group, n) => group.map((action, i) => ({ ...action, divided: n > 0 && i === 0 })));
}

function interviewActions({ position, row, workflow }: Application): Action[] {
  const current = currentInterview(row);
  const actions: Action[] = [];
  if (current?.state === 'finished') {
    actions.push({ label: s.debrief, href: `/debriefs/${current.interview_id}` });
  } else if (current && current.state !== 'cancelled') {
    actions.push({ label: s.room, href: `/rooms/${current.interview_id}` });
  }
  for (const one of row.interviews.filter(isUpcoming)) {
    const round = roundTitle(position, one.round);
    const when = dateTime(one.starts_at);
    actions.push({
      label: one === current ? s.reschedule : s.ofRound({ action: s.reschedule, round, when }),
      run: () =>
        workflow.open({ kind: 'appointment', interview: one.interview_id, name: row.display_name }),
    });
  }
  return actions;
}

// A candidate with interviews has a record. One without can be removed.
function recordActions({ position, row, workflow }: Application): Action[] {
  if (!hasRecord(row)) {
    const run = (): void => workflow.open({ kind: 'remove', row });
    return position.may_decide ? [{ label: positions.people.remove, run, danger: true }] : [];
  }
  const href = hiring.recordUrl(position.id, row.person_id, 'html');
  return [{ label: positions.people.record.html, href, newTab: true }];
}

// The offer is a decision on the last interview, if there was one.
function offerAction({ position, row, workflow }: Application): Action[] {
  if (!allows(position, row, 'offer')) return [];
  if (row.interview_id)
    return [{ label: names.offer, href: `/debriefs/${row.interview_id}?decide=offer` }];
  return [{ label: names.offer, run: () => workflow.start('offer', [row]) }];
}

// A hire is usually the end of its position.
function closingAction({ position, row }: Application): Action[] {
  if (row.stage !== 'hired' || position.state !== 'open') return [];
  return [{ label: boardText.position.close, href: `/positions/${position.id}?view=close` }];
}

function buttonsOf(row: PipelineRow): string[] {
  if (row.not_told) return [names.email, names.told];
  if (row.kept && isArchived(row.stage)) return [names.copy, names.write];
  if (isMissed(row)) return [names.book];
  const current = currentInterview(row);
  const hasBegun = current && mayBeHeld(current.state, current.starts_at, Date.now());
  return hasBegun && row.stage === 'scheduled' ? [s.room] : BUTTONS[row.stage];
}

// The notice above the buttons then has the next step.
function isMissed({ stage, status }: PipelineRow): boolean {
  return stage === 'no_show' && !status;
}

// Leaves out of the menu what is allowed, but has no use in this stage or is part of another step.
function isUseful(position: Position, row: PipelineRow, step: Step): boolean {
  if (step === 'log') return needsTime(row) || ['passed', 'on_hold'].includes(row.stage);
  if (step === 'email') return row.stage !== 'offer';
  if (step === 'skip') return !allows(position, row, 'move');
  return step !== 'keep' || isArchived(row.stage);
}

export function actionsOf(application: Application): Actions {
  const { position, row, workflow } = application;
  const steps = (...wanted: Step[]): Action[] =>
    wanted
      .filter((step) => allows(position, row, step) && isUseful(position, row, step))
      .map((step) => ({ label: names[step], run: () => workflow.start(step, [row]) }));
  const groups = [
    [...interviewActions(application), ...steps('book', 'shortlist', 'schedule', 'log')],
    steps('move', 'skip', 'email', 'write', 'told', 'keep', 'unkeep', 'copy'),
    [
      ...offerAction(application),
      ...steps('hired', 'offer_declined', 'reinstate', 'withdrawn', 'rejected'),
    ],
    [...closingAction(application), ...recordActions(application)],
  ];
  const wanted = buttonsOf(row);
  const buttons = wanted.flatMap((label) => groups.flat().filter((one) => one.label === label));
  // An offer has its own next step, also during a further interview.
  const hasOffer = row.interviews.findLast((one) => one.decision)?.decision === 'offer';
  const isSettled = (hasOffer || NOTHING_DUE.includes(row.stage)) && !row.not_told;
  return {
    buttons,
    isDue: !isSettled && !isMissed(row) && !isUnconfirmed(row) && buttons[0]?.label === wanted[0],
    menu: divided(groups.map((group) => group.filter((one) => !buttons.includes(one)))),
  };
}
