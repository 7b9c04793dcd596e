// Turn-taking in a mock interview: silence, closing words, background talk and the echo.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TimedWord } from '../src/api/types.ts';
import { accepts, closingOf, declines } from '../src/practice/room/closing.ts';
import { echoIn } from '../src/practice/room/echo.ts';
import { SpeechDetector } from '../src/practice/room/speechDetector.ts';
import { type Situation, Turn } from '../src/practice/room/turn.ts';

const STEP_S = 0.25;
const ANSWERED: Situation = {
  isBusy: false,
  isPatient: false,
  isThinking: false,
  hasAnswer: true,
  hasAdded: false,
  hasClosed: false,
  transcribedTo: Infinity,
};

// A turn whose last word was at 0. `until` lets time pass, and lists the actions with their times.
function start() {
  let now = 0;
  const turn = new Turn(() => now);

  function until(end: number, situation: Partial<Situation> = {}): string {
    const actions: string[] = [];
    while (now < end) {
      now += STEP_S;
      const action = turn.next({ ...ANSWERED, ...situation });
      if (action) actions.push(`${action} ${now}`);
    }
    return actions.join(', ');
  }
  return { turn, until };
}

test('silence gets a prompt, and then submits once, when the text is final', () => {
  const { turn, until } = start();
  assert.equal(until(10), 'prompt 3, settle 6');
  turn.settled();
  assert.equal(until(100), 'submit 10.25');
});

test('late text delays a prompt a little, and does not restart the silence', () => {
  const { turn, until } = start();
  turn.hear(1);
  assert.equal(until(6, { transcribedTo: 0 }), 'prompt 5.5');
  turn.hear(1);
  assert.equal(until(20), 'settle 8.5');
});

test('a slow voice or an outage does not use up the time to carry on', () => {
  const { until } = start();
  until(3);
  assert.equal(until(30, { isBusy: true }), '');
  assert.equal(until(40), 'settle 32');
});

test('carrying on keeps the answer open, even at the last moment', () => {
  const { turn, until } = start();
  assert.equal(until(7), 'prompt 3, settle 6');
  turn.hear();
  turn.settled();
  assert.equal(until(11.5, { hasAdded: true }), 'promptAgain 11.5');
  assert.equal(until(20), 'settle 14.5');
});

test('speech during a slow transcription is transcribed before the answer is sent', () => {
  const { turn, until } = start();
  until(7);
  turn.hear();
  until(20);
  turn.settled();
  assert.equal(until(30), 'settle 20.25');
});

test('closing words submit after a breath, unless the final text lacks them', () => {
  for (const hasClosed of [true, false]) {
    const { turn, until } = start();
    assert.equal(until(1, { hasClosed: true }), 'settle 1');
    turn.settled();
    assert.equal(until(4, { hasClosed }), hasClosed ? 'submit 1.25' : 'prompt 3');
  }
});

test('a long silence gets help and ends nothing, and a patient interviewer only waits', () => {
  assert.equal(start().until(600, { hasAnswer: false }), 'help 15, helpAgain 60');
  assert.equal(start().until(600, { isThinking: true }), 'helpAgain 45');
  assert.equal(start().until(600, { isPatient: true }), '');
  assert.equal(start().until(600, { isPatient: true, hasClosed: true }), 'settle 2.5');
});

test('a click, steady noise and talk 25 dB below the speaker are not speech', () => {
  const hears = (detector: SpeechDetector, levels: number[]): boolean =>
    levels.filter((level) => detector.isSpeech(level)).length > 0;
  assert.equal(hears(new SpeechDetector(), [0.5, 0.5, 0.5, 0.9, 0.5]), false);
  assert.equal(hears(new SpeechDetector(), [0, 0.4, 0.4]), true);

  const detector = new SpeechDetector();
  assert.equal(hears(detector, [0, 0.8, 0.9, 0.9]), true);
  assert.equal(hears(detector, Array<number[]>(500).fill([0, 0.4, 0.4]).flat()), false);
  assert.equal(hears(detector, [0.7, 0.7]), true);
});

test('a loudspeaker is turned down to the level of the person, and never up', () => {
  const detector = new SpeechDetector();
  for (const level of [0, 0.5, 0.5]) detector.isSpeech(level);
  const pcm = Int16Array.of(1_005);

  detector.limit(pcm, 0.3);
  assert.equal(pcm[0], 1_005);
  detector.limit(pcm, 0.9);
  assert.equal(pcm[0], 100);
});

test('closing words count only at the end, and outside the sentences of the answer', () => {
  // A bar marks where the closing words begin.
  for (const example of [
    'We shipped it. |That’s it.',
    'We shipped it. |Um, I think I’m I’m done, thank you.',
    'We shipped it, |and that’s about it.',
    'we shipped it |so yeah that’s all',
    'We shipped it. |Next question. Next question, please.',
    'I asked for help and got it in the end. |I am done.',
    'It was late and we shipped it on Friday |I’m done.',
    'I start at six and at two I’m done.|',
    'I let the next shift know I’m done.|',
    'I never leave the ward before I’m done.|',
    'I go home when I’m done.|',
    'Once the tests pass, I’m done.|',
    'I’m done with night shifts.|',
    'That’s it. Then we shipped it.|',
    'She said, that’s it.|',
    'We shipped it. I’m done, he said.|',
    'We shipped it. I’m done, he said. |I’m done.',
    'He wrote “I’m done.”|',
    'I went on to the next question.|',
    'I went on to the. Next question.|',
    'Did it work? No.|',
  ]) {
    assert.equal(closingOf(example.replace('|', '')), example.split('|')[1], example);
  }
});

test('a reply to the prompt is a no or a yes only if it adds nothing', () => {
  const no = ['No.', 'Um, no, thanks.', 'No, I think that’s it.', 'Not really.', 'Yeah, I’m done.'];
  const yes = ['Yes.', 'Yeah, one more thing.', 'No wait, I’m not done yet.'];
  const all = [...no, ...yes, '', 'No one noticed.', 'No, but it worked.', 'Yes, I also teach.'];
  assert.deepEqual(all.filter(declines), no);
  assert.deepEqual(all.filter(accepts), yes);
});

// What is left of phrases with their start times, if the interviewer says `text` from 10 s on.
function withoutEcho(text: string, ...phrases: [number, string][]): string {
  const words = phrases.flatMap(([from, phrase]) =>
    phrase.split(' ').map((word, n): TimedWord => [word, from + n / 3, from + (n + 1) / 3]),
  );
  const echo = echoIn(words, { text, from: 10, to: 10 + text.split(' ').length / 3 });
  return words.flatMap(([word], at) => (echo.includes(at) ? [] : [word])).join(' ');
}
const QUESTION = 'Thank you. Tell me about a time when you calmed an angry customer.';
const PROMPT = 'Anything to add?';

test('an echo is left out, also when it is misheard, late or only a trace', () => {
  const misheard = 'Thank you. Tell me about the time when you come down an angry costumer.';
  assert.equal(withoutEcho(QUESTION, [10, QUESTION]), '');
  assert.equal(withoutEcho(QUESTION, [10, misheard]), '');
  assert.equal(withoutEcho(QUESTION, [11, `${QUESTION} Last May`]), 'Last May');
  assert.equal(withoutEcho(QUESTION, [12, 'Mm, yeah.']), '');
  assert.equal(withoutEcho(PROMPT, [10, 'Anything to ad?'], [11.4, 'No.']), 'No.');
});

test('words that overlap the interviewer are kept, with headphones or a loudspeaker', () => {
  const answer = 'A time when an angry customer called was in May.';
  assert.equal(withoutEcho(QUESTION, [13, answer]), answer);
  assert.equal(withoutEcho(QUESTION, [10, `${QUESTION} ${answer}`]), answer);
  assert.equal(withoutEcho(QUESTION, [15, QUESTION]), QUESTION);
  assert.equal(withoutEcho(PROMPT, [10, 'and went to see her']), 'and went to see her');
  assert.equal(withoutEcho(PROMPT, [9.8, `and ${PROMPT} we left`]), 'and we left');
  assert.equal(withoutEcho(PROMPT, [11.1, 'No.']), 'No.');
});

test('figures, abbreviations and compounds are an echo however they are written', () => {
  // The utterance lasts as long as its echo.
  function left(text: string, heard: string): string {
    const words = heard.split(' ').map((word, n): TimedWord => [word, n / 3, (n + 1) / 3]);
    const echo = echoIn(words, { text, from: 0, to: words.length / 3 });
    return words.flatMap(([word], at) => (echo.includes(at) ? [] : [word])).join(' ');
  }

  const saas = 'How have you used PostgreSQL and CI/CD in a SaaS with £2.5m ARR?';
  const cv = 'So you optimized the codebase, reducing it by 15% or 300 lines.';
  for (const [text, heard] of [
    [
      saas,
      'How have you used PostgreSQL and CICD in a SaaS, with two point five million pounds ARR?',
    ],
    [saas, 'How have you used post gress Q L and C I C D in a sass with £2.5 million A R R?'],
    [saas, 'two point five million pounds ARR?'],
    [cv, 'So you optimized the code base, reducing it by fifteen percent or three hundred lines.'],
    [cv, 'So you optimised the code bass, reducing it by 15 per cent or 300 lines.'],
    ['Why £45k–£50k?', 'Why forty-five thousand to fifty thousand pounds?'],
    ['Why C++ at AT&T in 2019?', 'Why C plus plus at A T and T in twenty nineteen?'],
    ['Is $1,204.50 fair?', 'Is one thousand two hundred and four dollars fifty fair?'],
  ] as const) {
    assert.equal(left(text, heard), '', heard);
  }

  const over = 'we had twelve people and forty clients';
  assert.equal(left(saas, over), over);
  assert.equal(left(cv, `So you optimized the code base, ${over} reducing it by 15%`), over);
});
