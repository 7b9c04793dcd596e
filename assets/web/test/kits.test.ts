// What the pages of kits work out by themselves: ids, places, differences and what is stored.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KitList, KitText, ListedKit, WholeKit, WholeQuestion } from '../src/api/hiring.ts';
import { differences, grouped, parted } from '../src/kits/changes.ts';
import {
  closed,
  copied,
  newCompetency,
  newQuestion,
  opened,
  shift,
  short,
} from '../src/kits/edit.ts';
import { minutesOf } from '../src/shared/kits/minutes.ts';
import { free, placeFor, slug, taken } from '../src/kits/ids.ts';
import { fieldName, nearest, partAt, placeName } from '../src/kits/places.ts';

function kit(): KitText {
  const competency = (id: string) => ({
    id,
    name: id.toUpperCase(),
    about: '',
    anchors: ['1', '2', '3', '4', '5'],
  });
  const question = (id: string): WholeQuestion => ({
    id,
    text: `${id}?`,
    competency: 'a',
    looks_for: ['x', 'y'],
    focus: ['z'],
    probes: [],
    minutes: 5,
    asks: 'story',
  });
  return {
    id: 'baker',
    title: 'Baker',
    role: 'Baker',
    description: '',
    practice: true,
    competencies: ['a', 'b'].map(competency),
    questions: ['p', 'q', 'r'].map(question),
  };
}

const whole = (of: KitText, built_in = false): WholeKit => ({ ...of, version: 1, built_in });
const listed = (id: string, built_in: boolean): ListedKit => ({
  ...whole({ ...kit(), id }, built_in),
  outline: { question_count: 3, has_code: false },
});
const LIST: KitList = {
  next: null,
  items: [listed('baker', true), listed('cook', false)],
  drafts: [{ id: 'baker-2', title: 'Baker (copy)', at: '2026-11-24T10:00:00Z', by: 'Ada' }],
};

test('an id has only plain letters, digits and hyphens', () => {
  const cases = [
    ['Backend engineer', 'backend-engineer'],
    ['  Führung & Größe ', 'fuhrung-grosse'],
    ['What’s “new”?', 'whats-new'],
    ['Кухня', ''],
  ] as const;
  for (const [text, wanted] of cases) assert.equal(slug(text), wanted);
  const long = slug('word '.repeat(40));
  assert.match(long, /^word(-word)*$/);
  assert.ok(long.length <= 56);
  assert.equal(slug('x'.repeat(99)).length, 56);
});

test('an id that somebody has gets the first free number', () => {
  assert.equal(free('cook', new Set(['baker'])), 'cook');
  assert.equal(free('baker', taken(LIST)), 'baker-3');
  assert.equal(free('baker-2', taken(LIST)), 'baker-3');
  assert.equal(free('new', taken(LIST)), 'new-2');
});

test('a kit that was read replaces its own kind and never a built-in one', () => {
  const cases = [
    ['cook', 'cook'],
    ['waiter', 'waiter'],
    ['baker', 'baker-3'],
    ['Cook', 'cook-2'],
    ['', 'baker-3'],
    ['new', 'new-2'],
  ] as const;
  for (const [id, wanted] of cases) assert.equal(placeFor({ ...kit(), id }, LIST), wanted, id);
});

test('what is opened and not touched is stored as it was', () => {
  assert.deepEqual(closed(opened(kit())), kit());
  assert.deepEqual(closed(opened({ id: 'x' })).competencies, []);
  const thin = closed(opened({ id: 'x', competencies: [{ name: 'Heat' }], questions: [{}] }));
  assert.deepEqual(thin.competencies[0]?.anchors, ['', '', '', '', '']);
  assert.equal(thin.questions[0]?.competency, '');
});

test('a new part is named after its words, and its questions keep to it', () => {
  const edit = opened(kit());
  const added = { ...newCompetency(), name: 'A' };
  edit.competencies.push(added);
  edit.questions.push({ ...newQuestion(), text: 'Why?', competency: added.key, probes: ' And? \n\n' });
  const before = closed(edit);
  assert.equal(before.competencies[2]?.id, 'a-2');
  assert.equal(before.questions[3]?.competency, 'a-2');
  assert.deepEqual(before.questions[3]?.probes, ['And?']);
  added.name = 'Heat';
  const after = closed(edit);
  assert.equal(after.competencies[2]?.id, 'heat');
  assert.equal(after.questions[3]?.competency, 'heat');
  assert.deepEqual(
    after.competencies.slice(0, 2).map(({ id }) => id),
    ['a', 'b'],
  );
});

test('a copy has another id and is not for practice', () => {
  const copy = copied(whole(kit(), true), 'baker-2', 'Baker (copy)');
  assert.deepEqual(copy, { ...kit(), id: 'baker-2', title: 'Baker (copy)', practice: false });
});

test('a part moves by one place and not beyond the ends', () => {
  const list = ['a', 'b', 'c'];
  assert.equal(shift(list, 0, -1), false);
  assert.equal(shift(list, 2, 1), false);
  assert.equal(shift(list, 2, -1), true);
  assert.deepEqual(list, ['a', 'c', 'b']);
});

test('a question that states no minutes takes five', () => {
  const questions = [{ minutes: 5 }, { minutes: null }, { minutes: 10 }];
  assert.equal(minutesOf(questions), 20);
});

test('a long text is shortened by characters, not by halves of them', () => {
  assert.equal(short(' one\n two '), 'one two');
  assert.equal(short('🍞🍞🍞', 2), '🍞🍞…');
});

test('differences are told once, with both texts', () => {
  const after = kit();
  assert.deepEqual(differences(kit(), after), []);
  after.description = 'Bakes.';
  after.competencies[1]!.name = 'Heat';
  after.competencies[1]!.anchors[2] = 'three';
  after.questions[0]!.competency = 'b';
  after.questions[1]!.looks_for = [];
  after.questions[2]!.asks = null;
  assert.deepEqual(differences(kit(), after), [
    { kind: 'changed', of: 'kit', name: 'Baker', field: 'description', after: 'Bakes.' },
    { kind: 'changed', of: 'competency', name: 'Heat', field: 'name', before: 'B', after: 'Heat' },
    { kind: 'changed', of: 'competency', name: 'Heat', field: 'level 3', before: '3', after: 'three' },
    { kind: 'changed', of: 'question', name: 'p?', field: 'competency', before: 'A', after: 'Heat' },
    { kind: 'changed', of: 'question', name: 'q?', field: 'looks_for', before: 'x\ny' },
    { kind: 'changed', of: 'question', name: 'r?', field: 'asks', before: 'story' },
  ]);
  assert.deepEqual(
    grouped(differences(kit(), after)).map((group) => group.changes.length),
    [1, 2, 1, 1, 1],
  );
});

test('another order is one difference, and a new question is none of it', () => {
  const turned = kit();
  turned.questions.reverse();
  assert.deepEqual(differences(kit(), turned), [
    { kind: 'changed', of: 'kit', name: 'Baker', field: 'order of questions' },
  ]);
  const renewed = kit();
  renewed.questions[0] = { ...renewed.questions[0]!, id: 'new', text: 'New?' };
  assert.deepEqual(differences(kit(), renewed), [
    { kind: 'added', of: 'question', name: 'New?' },
    { kind: 'removed', of: 'question', name: 'p?' },
  ]);
});

test('the parts of two texts give both back', () => {
  const cases = [
    ['', 'new words'],
    ['the same', 'the same'],
    ['bakes one bread a day', 'bakes two breads a day'],
    ['a a', 'a a a'],
  ] as const;
  for (const [before, after] of cases) {
    const parts = parted(before, after);
    assert.equal(parts.start + parts.before + parts.end, before);
    assert.equal(parts.start + parts.after + parts.end, after);
  }
  assert.equal(parted('one bread a day', 'one cake a day').after, 'cake ');
});

test('a place is told in words and leads to the nearest field', () => {
  assert.equal(placeName('questions[2].text'), 'Question 3 · Question text');
  assert.equal(placeName('competencies[0].anchors[4]'), `Competency 1 · ${fieldName('level 5')}`);
  assert.equal(placeName('title'), 'Title');
  assert.equal(placeName('line 7'), 'line 7');
  assert.deepEqual(partAt('questions[2].probes[0]'), { list: 'questions', at: 2 });
  assert.equal(partAt('questions'), null);
  const names = ['title', 'competencies[0].name', 'competencies[0].anchors[0]', 'questions'];
  const cases = [
    ['competencies[0].name', 'competencies[0].name'],
    ['competencies[0].anchors', 'competencies[0].anchors[0]'],
    ['competencies[0].id', 'competencies[0].name'],
    ['questions', 'questions'],
    ['id', 'title'],
    ['line 7', 'title'],
  ] as const;
  for (const [place, wanted] of cases) assert.equal(nearest(place, names), wanted, place);
});
