// What a debrief talks about first, what nobody assessed, and what an amendment leaves standing.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Amendment, Cards, Contest, InterviewKit, Rating } from '../src/api/hiring.ts';
import { bandOf, isSure, monthsBefore, spans, wayOf } from '../src/debrief/measures.ts';
import {
  type Answer,
  type CardItem,
  competencyOf,
  gapsOf,
  marksIn,
  rowsOf,
  voicesOf,
} from '../src/debrief/rows.ts';

const AT = '2026-11-24T10:00:00.000Z';
const IDS = ['planning', 'candour', 'craft'];

function kit(assigned: InterviewKit['assigned'] = []): InterviewKit {
  return {
    kit: {
      id: 'kit',
      version: 1,
      title: 'Kit',
      role: 'Engineer',
      description: '',
      practice: false,
      competencies: IDS.map((id) => ({ id, name: `The ${id}`, about: '', anchors: [] })),
      questions: [
        {
          id: 'q1',
          text: 'How do you plan?',
          competency: 'planning',
          looks_for: [],
          focus: [],
          probes: [],
          minutes: null,
          asks: null,
        },
      ],
    },
    questions: { 'asked-1': 'q1' },
    assigned,
  };
}

// A number is a rating, null stands for "not assessed".
function ratings(given: Record<string, number | null>): Rating[] {
  return Object.entries(given).map(([competency, rating]) => ({
    competency,
    rating,
    not_assessed: rating === null,
    evidence: rating === null ? '' : `heard ${rating}`,
  }));
}

const USUAL = { absent: false, after_decision: false };

function card(
  person: string,
  given: Record<string, number | null>,
  amendments: Amendment[] = [],
): CardItem {
  return {
    ...USUAL,
    person_id: person,
    display_name: person,
    state: 'submitted',
    ratings: ratings(given),
    recommendation: 'yes',
    summary: '',
    submitted_at: AT,
    amendments,
  };
}

function cards(items: CardItem[], unassessed?: string[]): Cards {
  const found: Cards = { items, open: true, awaited: true, why: '' };
  return unassessed ? { ...found, unassessed } : found;
}

const ORDERS: { name: string; items: CardItem[]; order: string[] }[] = [
  {
    name: 'the widest spread first',
    items: [
      card('Ada', { planning: 4, candour: 1, craft: 3 }),
      card('Ben', { planning: 4, candour: 5, craft: 2 }),
    ],
    order: ['candour', 'craft', 'planning'],
  },
  {
    name: 'with the same spread, more raters first',
    items: [
      card('Ada', { planning: null, candour: 3, craft: 3 }),
      card('Ben', { planning: 3, candour: null, craft: 3 }),
    ],
    order: ['craft', 'planning', 'candour'],
  },
  {
    name: 'the order of the kit where nothing tells them apart',
    items: [card('Ada', { craft: 2, candour: 2, planning: 2 })],
    order: IDS,
  },
];

for (const { name, items, order } of ORDERS) {
  test(`rows stand in order: ${name}`, () => {
    assert.deepEqual(
      rowsOf(cards(items), kit()).map((row) => row.id),
      order,
    );
  });
}

test('what nobody assessed is a gap, and the server has the last word', () => {
  const items = [card('Ada', { planning: 4, candour: null, craft: 3 })];
  const named = (unassessed?: string[]): string[] =>
    gapsOf(rowsOf(cards(items, unassessed), kit()), unassessed).map((row) => row.id);
  assert.deepEqual(named(), ['candour']);
  assert.deepEqual(named([]), []);
  // It may name one that is no longer in the kit.
  assert.deepEqual(named(['candour', 'team_work']).sort(), ['candour', 'team_work']);
});

test('not assessed, missing, declined and not theirs are told apart', () => {
  const shared = kit([
    { person_id: 'Ada', competencies: ['planning', 'craft'] },
    { person_id: 'Ben', competencies: ['craft'] },
    { person_id: 'Cleo', competencies: ['planning'] },
    { person_id: 'Dev', competencies: ['craft'] },
  ]);
  const rows = rowsOf(
    cards([
      card('Ada', { planning: null, craft: 2 }),
      { ...USUAL, person_id: 'Ben', display_name: 'Ben', state: 'draft' },
      { ...USUAL, person_id: 'Cleo', display_name: 'Cleo', state: 'declined' },
      { ...USUAL, person_id: 'Dev', display_name: 'Dev', state: 'declined', absent: true },
    ]),
    shared,
  );
  const marks = Object.fromEntries(rows.map((row) => [row.id, row.cells.map((one) => one.mark)]));
  assert.deepEqual(marks, {
    craft: [2, 'missing', 'not_theirs'],
    planning: ['not_assessed', 'not_theirs', 'declined'],
  });
});

test('an amendment changes what it names and leaves the original beside it', () => {
  const later: Amendment = {
    at: AT,
    reason: 'I mixed up two answers',
    // The last one says nothing new.
    ratings: ratings({ planning: 2, craft: 3 }),
    recommendation: 'no',
  };
  const items = [card('Ada', { planning: 5, candour: 4, craft: 3 }, [later])];
  const rows = rowsOf(cards(items), kit());
  const cell = (id: string) => rows.find((row) => row.id === id)?.cells[0];
  assert.deepEqual(
    [cell('planning')?.mark, cell('planning')?.first, cell('planning')?.evidence],
    [2, 5, 'heard 2'],
  );
  assert.deepEqual(cell('planning')?.reasons, [later.reason]);
  assert.deepEqual([cell('craft')?.first, cell('craft')?.reasons], [null, []]);
  assert.deepEqual([cell('candour')?.mark, cell('candour')?.reasons], [4, []]);
  assert.deepEqual(
    voicesOf(items).map((voice) => [voice.recommendation, voice.first]),
    [['no', 'yes']],
  );
});

test('evidence that an amendment deleted is no longer shown', () => {
  const emptied = ratings({ planning: 5 }).map((one) => ({ ...one, evidence: '' }));
  const later: Amendment = { at: AT, reason: 'That was another candidate', ratings: emptied };
  const rows = rowsOf(cards([card('Ada', { planning: 5 }, [later])]), kit());
  const cell = rows.find((row) => row.id === 'planning')?.cells[0];
  assert.deepEqual([cell?.mark, cell?.evidence, cell?.reasons], [5, '', [later.reason]]);
});

test('an answer stands with its question’s competency, and contested words are found in it', () => {
  const answer: Answer = {
    answer_id: 'a',
    question_id: 'asked-1',
    question: 'How do you plan?',
    competency: null,
    seq: 7,
    text: '🚀 We shipped late.',
    signals: {},
    sentences: [],
    conflicts: [],
    quotes: [{ text: 'We', from: 2, to: 4, why: 'a name' }],
  };
  assert.equal(competencyOf(answer, kit()), 'planning');
  assert.equal(competencyOf({ ...answer, question_id: 'free' }, kit()), null);
  const contest: Contest = { id: 'c', seq: 7, passage: 'late', text: 'It was on time.', at: AT };
  assert.deepEqual(marksIn(answer, [contest, { ...contest, passage: 'never said' }]), [
    { from: 2, to: 4, rule: 'quoted' },
    { from: 13, to: 17, rule: 'contested' },
  ]);
});

test('an estimate is read with its interval', () => {
  assert.deepEqual([0.5, 0.667, 0.79, 0.8].map(bandOf), [
    'low',
    'tentative',
    'tentative',
    'reliable',
  ]);
  assert.equal(isSure({ value: 0.9, low: 0.85, high: 0.95 }), true);
  assert.equal(isSure({ value: 0.9, low: 0.7, high: 0.95 }), false);
  assert.equal(isSure({ value: 0.9, low: null, high: null }), false);
  assert.equal(spans({ value: 0.7, low: 0.5, high: 1.1 }, 0.8), true);
  assert.equal(spans({ value: 0.5, low: 0.4, high: 0.7 }, 0.8), false);
  assert.deepEqual([0.4, -0.4, 0.01].map(wayOf), ['above', 'below', 'same']);
  assert.equal(monthsBefore(new Date(AT), 3), '2026-08-24T10:00:00.000Z');
});
