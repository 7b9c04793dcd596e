// Requests to a mock interviewer leave the answer and its timings. Nothing else does.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { locate, without } from '../src/practice/room/omissions.ts';
import { completes, isStalling, sift } from '../src/practice/room/requests.ts';
import { measured, type Said } from '../src/speech/measure.ts';
import { testSeed } from './seed.ts';

const REQUESTS = {
  repeat: [
    'Could you repeat the question?',
    'Would you mind saying that again, please?',
    'I didn’t catch that, can you repeat it?',
    'What was the question again?',
  ],
  think: ['Let me think.', 'Give me a second.', 'Can I have a moment to think about that?'],
  restart: ['Let me start again.', 'Can I start over?', 'Scratch that, I’ll start again.'],
  skip: ['Can we skip this one?', 'I’d like to pass on this question.'],
};
const FILLERS = ['', 'Um, ', 'Sorry, ', 'Hmm... ', 'Oh, that’s a good question. ', 'uh okay so '];
const SENTENCES = [
  'I moved the desk.',
  'No, it was 3.5 % in all.',
  '£40 was the limit.',
  'Next, we had to start again.',
  'Zoë let me think for myself.',
  '"Give me a second" is on my mug.',
];
const ANSWERS = [
  ...SENTENCES,
  'I asked the customer, could you repeat that?',
  'I asked the customer. Could you repeat that?',
  'She said, sorry, let me start again.',
  'He was like, um, give me a minute.',
  'Could you repeat that? I asked. The line was bad.',
  'My note read “Stop. Let me think. Then act.”',
  'I asked the caller, could you repeat the question?',
  'In the end my manager let me think.',
  'Short breaks give me a moment.',
  'After the crash Tom let me start again.',
  'I asked the customer could you repeat that',
  'The problem was how could we start again.',
  'We had to... Start again.',
  'Build. Measure. Repeat.',
  'Delete the branch. Start again. It is cheaper.',
  'Let me think about the users first, because they pay.',
  'Give me a minute with a customer and I know what they need.',
  'Let me start from the beginning. I studied law.',
  'The doctor spoke fast. I didn’t understand.',
  'Next question, how large is the team?',
  'Two minutes.',
  'I don’t know.',
  'Thank you.',
  '',
];

function picker(seed: number): <T>(items: readonly T[]) => T {
  return <T>(items: readonly T[]) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return items[seed % items.length] as T;
  };
}

// Half a second for each word.
function passage(text: string, from_s: number): Said {
  const words: Said['words'] = text
    .split(' ')
    .map((word, index) => [word, from_s + index / 2, from_s + (index + 1) / 2]);
  return { listen: 'l1', text, words, from_s, to_s: from_s + words.length / 2 };
}

test('short, combined and interrupting requests are understood', () => {
  for (const [text, open, answer] of [
    ['Sorry?', 'repeat', ''],
    ['pass', 'skip', ''],
    ['Could you, uh, repeat the the question', 'repeat', ''],
    ['Say that again? Hang on, let me think.', 'repeat', ''],
    ['Let me think. Actually, next question please.', 'skip', ''],
    ['I don’t know, can we skip this?', 'skip', 'I don’t know,'],
    ['We had a sorry let me start again', 'restart', ''],
    ['I led the team. Hold on.', 'think', 'I led the team.'],
    ['I told my manager. Could you repeat the question?', 'repeat', 'I told my manager.'],
    ['I led the team, give me a second.', 'think', 'I led the team,'],
    ['Hang on, I led the team.', null, 'I led the team.'],
    ['I did it for 5 years give me a second.', 'think', 'I did it for 5 years'],
    ['I led the team can I start again', 'restart', ''],
    ['let me think I led the team', null, 'I led the team'],
    ['It was, let me think, in May.', null, 'It was, in May.'],
  ] as const) {
    const found = sift(text);
    assert.deepEqual([found.open, found.answer], [open, answer], text);
  }
});

test('an answer that only contains such words loses nothing', () => {
  for (const answer of ANSWERS) {
    assert.deepEqual(sift(answer), { answer, dropped: '', spans: [], open: null });
  }
});

test('a request is found wherever a pause splits it', () => {
  for (const [request, phrases] of Object.entries(REQUESTS)) {
    for (const phrase of phrases) {
      for (const { index } of phrase.matchAll(/ /g)) {
        const { open, answer } = sift(`${phrase.slice(0, index)}...${phrase.slice(index)}`);
        assert.deepEqual([open, answer], [request, ''], phrase);
      }
    }
  }
  assert.equal(sift('I led the team let me think', 14).answer, 'I led the team');
  assert.equal(sift('I led the team, Start again.', 15).open, 'restart');
  assert.equal(sift('We had to Start again.', 9).open, null);
  assert.ok(completes('Let me think.', 'About that for a second.'));
  assert.ok(completes('', 'Hmm, okay.'));
  assert.ok(!completes('Let me think.', 'About ten people.'));
  assert.ok(!completes('Let me think.', 'Skip.'));
  assert.ok(isStalling('Um, good question.') && !isStalling('No.'));
});

test('seeded: a request leaves exactly the answer, in words and in time', () => {
  const pick = picker(testSeed(66));
  for (let round = 0; round < 1_000; round += 1) {
    const [request, phrases] = pick(Object.entries(REQUESTS));
    const asked = pick(FILLERS) + pick(phrases);
    const [before, after] = [pick(['', ...SENTENCES]), pick(['', ...SENTENCES.slice(0, 4)])];
    const parts = [before, pick([asked, asked.toLowerCase()]), after].filter(Boolean);
    const text = parts.join(' ');
    const rest = `${before} ${after}`.trim();
    const { answer, dropped, open } = sift(text);
    assert.deepEqual([dropped, answer], request === 'restart' ? [before, after] : ['', rest], text);
    assert.equal(open, after ? null : request, text);

    const said = parts.map((part, index) => passage(part, index * 60));
    const omitted = locate(said, [], asked);
    const { words, to_s: duration_s } = passage(rest, 0);
    assert.deepEqual(measured(without(said, omitted), rest), rest ? { words, duration_s } : null);
    const untimed = said.map((one) => ({ ...one, words: [] }));
    assert.deepEqual(measured(without(untimed, omitted), rest), rest ? { duration_s } : null);
  }
});

test('seeded: in any text, every character is kept, dropped or part of a request', () => {
  const pick = picker(testSeed(7));
  const pieces = [...Object.values(REQUESTS).flat(), ...FILLERS, ...ANSWERS, ...'"\n—(😀\ud800'];
  const size = (text: string): number => text.replace(/\s/g, '').length;
  for (let round = 0; round < 500; round += 1) {
    const text = Array.from({ length: 6 }, () => pick(pieces)).join(pick(['', ' ']));
    const { answer, dropped, spans } = sift(text, round % 50);
    const cut = spans.map(({ from, to }) => text.slice(from, to)).join('');
    assert.equal(size(answer + dropped + cut), size(text), text);
  }
});
