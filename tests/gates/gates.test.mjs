// The gates themselves: a leak is seen through noise, and what fails is told.
import assert from 'node:assert/strict';
import test from 'node:test';
import { EACH, forbidden } from './checks.mjs';
import { Gate } from './gate.mjs';
import { growth } from './soak.mjs';

// Noise that is the same on every run with the same TEST_SEED.
function noise(seed) {
  let state = seed + Number(process.env.TEST_SEED ?? 0);
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647 - 0.5;
  };
}

// Ten minutes of a figure near 100, by how much it grows in them.
function figure(grows, seed) {
  const draw = noise(seed);
  const at = Array.from({ length: 1_200 }, (_, n) => n / 2);
  return at.map((time) => ({ at: time, value: 100 + (grows * time) / 600 + 20 * draw() }));
}

const sure = ({ share, around }) => Math.max(0, share - around);

test('a leak is seen through noise, and noise is no leak', () => {
  for (const seed of [1, 7, 42, 1_000, 31_337]) {
    assert.ok(sure(growth(figure(0, seed))) < 0.01, `flat, seed ${seed}`);
    assert.ok(sure(growth(figure(15, seed))) > 0.1, `a leak, seed ${seed}`);
  }
});

test('a bound that does not hold, or that nobody measured, fails the run', () => {
  const gate = new Gate();
  gate.thresholds = { stress: { lost: { is: 0, why: 'a' }, doubled: { most: 1, why: 'b' } } };
  gate.measure('stress', 'lost', 0, 'lost');
  gate.measure('stress', 'doubled', 2, 'doubled');
  assert.deepEqual(gate.measures.map(({ ok }) => ok), [true, false]);
  gate.thresholds.stress.foreign = { is: 0, why: 'c' };
  gate.forgotten(['stress']);
  assert.equal(gate.measures.at(-1).id, 'foreign');
  assert.equal(gate.measures.at(-1).ok, false);
  assert.throws(() => gate.measure('stress', 'new', 0, 'without a bound'), /needs a bound/);
});

test('words about a person are found as words', () => {
  const never = { why: 'a', feelings: ['calm'], people: ['age'] };
  assert.equal(forbidden(['It sounds calm.', 'Manage the page.', 'At your age?'], never).length, 2);
});

test('a conflict is shown only with words that stand at their places', () => {
  const persona = { cv: 'Led a team of 4', turns: [] };
  const turn = (from) => ({
    answer: '😀 I led a team of 25',
    analysis: {
      conflicts: [
        {
          a: { source: 'cv', text: 'team of 4', from: 6, to: 15 },
          b: { source: 'answer', text: 'team of 25', from, to: from + 10 },
        },
      ],
    },
  });
  const shown = (from) => EACH.conflict(turn(from), ['team of 4', 'team of 25'], { persona });
  assert.deepEqual([shown(10), shown(11)], [true, false]);
});
