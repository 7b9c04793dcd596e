// How typed and pasted text becomes questions. The lists are model-written.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readQuestions } from '../src/hiring/kits/editor/questionList.ts';
import { testSeed } from './seed.ts';

test('headings, wrapped lines and nested items are read in every list style', () => {
  for (const list of [
    '# Porter\n## Safety\n1. What, if anything,\n   went wrong?\n   - Why?\n---\n## Care\n- Name a **dispute**.',
    'Safety:\r\n1)\tWhat, if anything,\r\nwent wrong?\r\na. Why?\r\n**Care**\r\n•Name a dispute.',
    '1. Safety\n  - What, if anything, went wrong?\n    - Why?\n2. Care\n  - Name a dispute.',
    'Porter\n\nSafety\nWhat, if anything,\nwent wrong?\n\t* Why?\nCare\nName a dispute.',
  ]) {
    assert.deepEqual(
      readQuestions(list),
      [
        { text: 'What, if anything, went wrong?', heading: 'Safety', probes: ['Why?'] },
        { text: 'Name a dispute.', heading: 'Care', probes: [] },
      ],
      list,
    );
  }
});

test('plain lines are questions, also without a question mark', () => {
  const lines = ['Tell me about yourself', '2.5 tonnes arrive. What now?', 'Notice period', 'Pay'];
  assert.deepEqual(
    readQuestions(lines.join('\n')).map(({ text }) => text),
    lines,
  );
});

test('a random list keeps every question in order', () => {
  let seed = testSeed(78);
  const pick = (...all: string[]): string =>
    all[(seed = (seed * 48271) % 2147483647) % all.length] ?? '';
  for (let run = 0; run < 300; run += 1) {
    const marker = pick('', '- ', '•\t', '12. ', '(3) ', 'Q4: ');
    const texts = [1, 2, 3, 4, 5].map(
      (n) => `Why ${pick('é, ü', 'C#', '"x"', '<b>', '**kwargs', '1. 夜')} at ${n}?`,
    );
    const list = texts
      .map(
        (text) =>
          pick('', '\n', '## Care\n', 'Care:\n', '---\n') +
          marker +
          text.replace(' at', pick(' at', '\nat', '\n   at')) +
          pick('\n', '\r\n', '\n    - And then?\n'),
      )
      .join('');
    assert.deepEqual(
      readQuestions(list).map(({ text }) => text),
      texts,
      list,
    );
  }
});

test('German, French and Spanish lists lose their markers and keep every request', () => {
  const list = 'Équipe :\nPrésentez-vous\nStellen Sie sich vor\nFrage 2: Warum?\n3.- ¿Por qué?';
  const texts = ['Présentez-vous', 'Stellen Sie sich vor', 'Warum?', '¿Por qué?'];
  assert.deepEqual(
    readQuestions(list),
    texts.map((text) => ({ text, heading: 'Équipe', probes: [] })),
  );
});
