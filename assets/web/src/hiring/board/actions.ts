// The actions on one candidate: the next steps as buttons, and all others in a menu.
import { hiring, type Position } from '../../api/hiring.ts';
import type { PipelineRow, Stage } from '../../shared/api/pipeline.ts';
import { dateTime } from '../../formats.ts';
import { isOverdue, mayBeHeld } from '../../shared/schedule/held.ts';
import { boardText, heldText, positions } from '#messages';
import type { Action } from '../../ui/ActionMenu.svelte';
import {
  allows,
  currentInterview,
  isArchived,
  isUpcoming,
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
  passed: [s.debrief, names.hired],
  on_hold: [s.debrief],
  offer: [names.hired, names.email],
  hired: [names.write],
  offer_declined: [names.write],
  rejected: [names.keep, names.reinstate],
  withdrawn: [names.reinstate],
  no_show: [names.book, names.schedule],
};
const NOTHING_DUE: Stage[] = ['choosing_time', 'hired', 'offer_declined', 'rejected', 'withdrawn'];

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
    const action = (label: string, kind: 'appointment' | 'held'): Action => ({
      label:
        one === current
          ? label
          : s.ofRound({ action: label, round, when: dateTime(one.starts_at) }),
      run: () => workflow.open({ kind, interview: one.interview_id, name: row.display_name }),
    });
    actions.push(action(s.reschedule, 'appointment'));
    if (mayBeHeld(one.state, one.starts_at, Date.now()))
      actions.push(action(heldText.mark, 'held'));
  }
  return actions;
}

// A candidate with interviews has a record. One without can be removed.
function recordActions({ position, row, workflow }: Application): Action[] {
  if (row.interviews.every((one) => one.state === 'cancelled')) {
    const run = (): void => workflow.open({ kind: 'remove', row });
    return position.may_decide ? [{ label: positions.people.remove, run, danger: true }] : [];
  }
  return (['html', 'json', 'csv'] as const).map((format) => ({
    label: positions.people.record[format],
    href: hiring.recordUrl(position.id, row.person_id, format),
    newTab: format === 'html',
    download: format !== 'html',
  }));
}

function buttonsOf(row: PipelineRow): string[] {
  if (row.not_told) return [names.email, names.told];
  if (row.kept && isArchived(row.stage)) return [names.copy, names.write];
  const current = currentInterview(row);
  const isLate = current && isOverdue(current.state, current.starts_at, Date.now());
  return isLate && row.stage === 'scheduled' ? [heldText.mark, names.no_show] : BUTTONS[row.stage];
}

export function actionsOf(application: Application, edit: Action): Actions {
  const { position, row, workflow } = application;
  const steps = (...wanted: Step[]): Action[] =>
    wanted
      .filter((step) => allows(position, row, step))
      .map((step) => ({ label: names[step], run: () => workflow.start(step, [row]) }));
  const groups = [
    [...interviewActions(application), ...steps('book', 'shortlist', 'schedule', 'log')],
    steps('move', 'skip'),
    [...steps('email', 'write', 'told'), edit],
    steps('keep', 'unkeep', 'copy'),
    steps('hired', 'offer_declined', 'reinstate', 'no_show', 'withdrawn', 'rejected'),
    recordActions(application),
  ];
  const wanted = buttonsOf(row);
  const buttons = wanted.flatMap((label) => groups.flat().filter((one) => one.label === label));
  const isSettled = NOTHING_DUE.includes(row.stage) && !row.not_told;
  return {
    buttons,
    isDue: !isSettled && buttons[0]?.label === wanted[0],
    menu: divided(groups.map((group) => group.filter((one) => !buttons.includes(one)))),
  };
}
