// Paragraphs in a long answer. The texts are model-written.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { markedParagraphs } from '../src/practice/review/marks.ts';

const SENTENCE = 'We packed the 📦 orders for Dr. Ames before the lorry left the yard. ';
const RUN_ON = 'we packed the orders for the shop before the lorry left the yard ';

function shown(text: string): string[] {
  return markedParagraphs(text, []).map(({ parts }) => parts.map((part) => part.text).join(''));
}

test('a short answer is one paragraph, and the person’s own paragraphs stay', () => {
  assert.deepEqual(shown(SENTENCE.repeat(5)), [SENTENCE.repeat(5).trim()]);
  assert.deepEqual(shown('One\r\n\r\nTwo.\nMy tools:\n- a van\n- a map'), [
    'One',
    'Two.',
    'My tools:\n- a van\n- a map',
  ]);
  assert.equal(shown(`${SENTENCE.repeat(8)}\n\nThat was all.`).length, 2);
  assert.deepEqual(shown(' \n'), []);
});

test('a long block is split at sentence ends, and not after an abbreviation', () => {
  const found = shown(SENTENCE.repeat(19));

  assert.equal(found.length, 5);
  for (const paragraph of found) assert.match(paragraph, /^We .* yard\.$/u);
});

test('speech without punctuation is split where the speaker turns, or else between words', () => {
  const turns = ['', 'and then ', 'in the end '].map((turn) => (turn + RUN_ON.repeat(4)).trim());
  assert.deepEqual(shown(turns.join(' ')), turns);

  const lengths = shown('word '.repeat(274)).map((paragraph) => paragraph.split(' ').length);
  assert.deepEqual(lengths, [55, 55, 55, 54, 55]);
});

test('paragraphs keep every character, and a mark across them has its words and one number', () => {
  const text = `  ${SENTENCE.repeat(19)}\n\n\tDone. \n`;
  const mark = { from: 16, to: 700, point: 1 };
  const found = markedParagraphs(text, [mark]);
  const parts = found.flatMap((paragraph) => paragraph.parts);

  const whole = found.map((one) => one.parts.map((part) => part.text).join('') + one.gap);
  assert.equal(whole.join(''), text);

  const marked = parts.filter(({ tone }) => tone === 'good').map((part) => part.text);
  assert.equal(marked.length, 3);
  assert.equal(marked.join(' '), Array.from(text).slice(mark.from, mark.to).join(''));
  assert.deepEqual(
    parts.flatMap(({ points }) => points),
    [1],
  );
});
