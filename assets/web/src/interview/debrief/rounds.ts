// The rounds of a debrief, each with what its interviewers recommend.
import type { Candidate } from '../../shared/api/candidates.ts';
import type { Cards, Outcome, Recommendation } from '../../api/hiring.ts';
import { dateTime } from '../../formats.ts';
import { debrief, roundsText as s } from '#messages';
import { type CardItem, voicesOf } from '../../debrief/rows.ts';

type ProfileInterview = Candidate['interviews'][number];

export interface Opinion {
  person: string;
  name: string;
  state: CardItem['state'] | 'absent' | 'unrated';
  // Says that it was written or changed late. It shows without opening the row.
  remark: string;
  // Null unless the reader may see the scorecard.
  recommendation: Recommendation | null;
  summary: string;
  // What the opened row adds, such as ratings and amendments.
  details: string[];
}

export interface RoundSummary {
  id: string;
  title: string;
  at: string | null;
  isHeld: boolean;
  isOpen: boolean;
  outcome: Outcome | null;
  opinions: Opinion[];
}

// `others` are the application's interviews, and may include this one. The latest comes first.
export function roundsOf(
  id: string,
  cards: Cards,
  others: readonly ProfileInterview[],
  isOver = false,
): RoundSummary[] {
  const listed = others.find((one) => one.interview_id === id);
  const current: RoundSummary = {
    id,
    title: listed?.title ?? s.interview,
    at: listed?.starts_at ?? null,
    isHeld: true,
    isOpen: cards.open,
    outcome: null,
    opinions: cards.items.map((card) => opinionOf(card, cards.awaited)),
  };
  const rest = others
    .filter((one) => one !== listed && one.state !== 'cancelled')
    .map((one) => summaryOf(one, isOver));
  return [current, ...rest].sort((a, b) => (b.at ?? '').localeCompare(a.at ?? ''));
}

function stateOf(card: Pick<CardItem, 'state' | 'absent'>, isAwaited: boolean): Opinion['state'] {
  if (card.absent) return 'absent';
  return !isAwaited && (card.state === 'empty' || card.state === 'draft') ? 'unrated' : card.state;
}

function remarkOf(
  card: Pick<CardItem, 'after_decision' | 'amended_after_decision'>,
  isAmended: boolean,
): string {
  if (card.after_decision) return s.late;
  if (card.amended_after_decision) return s.amendedLate;
  return isAmended ? s.amended : '';
}

function opinionOf(card: CardItem, isAwaited: boolean): Opinion {
  const [voice] = voicesOf([card]);
  const amendments = card.amendments ?? [];
  const details = amendments.map(({ at, reason }) =>
    debrief.summaries.amended({ when: dateTime(at), reason }),
  );
  // A draft is its author's alone, also on paper.
  const submitted = (card.state === 'submitted' ? card.summary : card.declined_because) ?? '';
  const amended = amendments.findLast((one) => one.summary !== undefined)?.summary;
  const { names, was } = debrief.recommendations;
  if (amended !== undefined && submitted) details.push(was({ first: submitted }));
  const first = voice?.first ? was({ first: names[voice.first] }) : '';
  return {
    person: card.person_id,
    name: card.display_name,
    state: stateOf(card, isAwaited),
    remark: [remarkOf(card, amendments.length > 0), first].filter(Boolean).join(' · '),
    recommendation: voice?.recommendation ?? null,
    summary: card.absent ? '' : (amended ?? submitted),
    details,
  };
}

function summaryOf(interview: ProfileInterview, isOver: boolean): RoundSummary {
  const isHeld = interview.state === 'finished' || interview.state === 'live';
  const opinions = interview.scorecards.map((card) => {
    const { person_id, display_name, content } = card;
    const ratings = (content?.ratings ?? []).flatMap(({ competency, rating }) =>
      rating === null ? [] : [s.rating({ competency, rating })],
    );
    return {
      person: person_id,
      name: display_name,
      state: stateOf(card, !isOver && interview.decisions.length === 0),
      remark: content ? remarkOf(content, content.amended) : '',
      recommendation: content?.recommendation ?? null,
      summary: content?.summary ?? '',
      details: ratings.length > 0 ? [ratings.join(' · ')] : [],
    };
  });
  return {
    id: interview.interview_id,
    title: interview.title,
    at: interview.starts_at,
    isHeld,
    isOpen: interview.open,
    outcome: interview.decisions.at(-1)?.outcome ?? null,
    opinions: isHeld ? opinions : opinions.filter(({ state }) => state === 'submitted'),
  };
}
