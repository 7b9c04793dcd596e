// Questions to a mock interviewer, and the statements that it says back.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { closingOfQuestions, confirms } from '../src/practice/room/closing.ts';
import {
  endsAnswer,
  isUnanswered,
  meantAs,
  questionBack,
} from '../src/practice/room/questionsBack.ts';
import { statementOf } from '../src/practice/room/reflection.ts';
import { repetitionFor, replyTo } from '../src/practice/room/replies.ts';
import { sift } from '../src/practice/room/requests.ts';
import { testSeed } from './seed.ts';

const ASKED = 'Tell me about a time when you showed leadership.';
const INVITATION = 'What questions do you have for us?';
const STORY =
  'Last May the van broke down on the way to a wedding, so I called the depot and asked for another one. It came at noon.';

const QUESTIONS = {
  source: [
    'Do you mean at work, or can it be from my studies?',
    'um do you mean at work or can it be from my studies',
    'Sorry, quick question. Does volunteering count?',
    'At work?',
  ],
  length: ['How long should I talk?', 'how much time do i have', 'Is there a time limit.'],
  meaning: ['What do you mean by leadership?', 'What does stakeholder mean here?'],
  invent: ['Can I make one up?', 'What if I have never led a team?'],
  count: ['How many examples do you want?'],
  later: ['Can I go back to the previous question?'],
  confidential: ['Can I share confidential client data?'],
  aids: ['Can I use ChatGPT?', 'May I look at my notes?'],
  privacy: ['Will my employer see this?', 'Who will see my answers?', 'Is this private?'],
  stop: ['Can we stop here?', 'Can I have a break?', 'Can I start again later?'],
  optional: ['Do I have to answer this?'],
  cv: ['Have you read my CV?'],
  smallTalk: ['How are you?'],
  identity: ['What’s your name?'],
  line: ['Which line do you mean?'],
  pace: ['Could you slow down?'],
  either: ['Do you mean formal leadership?', 'Would you like a recent one or my best one?'],
  employer: ['How big is the team?', 'Is this a remote role?'],
  choice: [
    'Should I name the people involved?',
    'Just to clarify, can I talk about my time in the army?',
    'Should I tell the truth or make myself look good?',
  ],
  other: ['Do you like football?', 'Is five years ago too old?'],
};
const RHETORICAL = [
  'What is my biggest weakness?',
  'A time when I showed leadership?',
  'Why do I want this job?',
  'Am I a leader?',
  'Was it easy?',
  'Where do I start?',
  'Have you ever had twelve people waiting for one decision?',
  'You know what I love about teams?',
];
const UNSURE = [
  'What makes a good leader?',
  'Am I too impatient?',
  'Is leadership about being loud?',
  'How do you get ten people to agree?',
];
const ANSWERS = [
  'What makes a good leader? Listening.',
  'What I did was call the depot.',
  'What is important to me is honesty.',
  'Should I get the job, I would start on Monday.',
  'Can I just say that I love this work.',
  'Do it right the first time.',
  'I asked my manager. How long do I have?',
  'It was late. She said, what do you mean by that plan?',
  `${STORY} Should I tell the bride?`,
  `${STORY} The driver lay on the ground. Can you hear me?`,
];

test('a question back is known by its topic, and leaves the answer', () => {
  for (const [topic, texts] of Object.entries(QUESTIONS)) {
    for (const text of texts) {
      const found = questionBack(text, ASKED);
      assert.deepEqual([found?.topic, found?.text, found?.isKept], [topic, text, false], text);
    }
  }
});

test('the words before a question back stay', () => {
  for (const [answer, question] of [
    ['I have not had a job yet. ', 'Can it be from my studies?'],
    ['I have not had a job yet, ', 'can it be from my studies?'],
    [`${STORY} `, 'Does that answer your question?'],
  ] as const) {
    assert.equal(questionBack(answer + question, ASKED)?.text, question);
  }
});

test('a rhetorical question loses no word, and silence does not send it', () => {
  for (const text of RHETORICAL) assert.equal(questionBack(text, ASKED), null, text);
  for (const text of UNSURE) {
    const found = questionBack(text, ASKED);
    assert.deepEqual([found?.isKept, found?.isClear], [true, false], text);
    assert.equal(questionBack(text, ASKED, text.length), null, 'it gets one reply');
  }
  for (const text of [...RHETORICAL, ...UNSURE]) assert.ok(isUnanswered(text, ASKED), text);

  for (const text of ANSWERS) {
    assert.equal(questionBack(text, ASKED), null, text);
    assert.ok(!isUnanswered(text, ASKED), text);
  }
  assert.equal(questionBack('Can you tell me more?', 'What would you ask the caller?'), null);
});

test('the words after the reply correct a guess', () => {
  for (const [next, meant] of [
    ['Well, no, it is not.', 'answer'],
    ['Okay, so for me it is trust.', 'answer'],
    ['Um, okay. Last May a van broke down.', 'question'],
    ['Last May a van broke down.', null],
  ] as const) {
    assert.equal(meantAs(next), meant, next);
  }
});

test('invited questions get a reply each, and are the answer', () => {
  const first = 'Yes. How long do you expect the hiring process to take?';
  for (const [text, repliedTo, isClear] of [
    [first, 0, true],
    [`${first} I would like to know who I would work with.`, first.length, true],
    [`${first} I ask because I have another offer.`, 0, false],
  ] as const) {
    const found = questionBack(text, INVITATION, repliedTo);
    assert.deepEqual([found?.topic, found?.isKept, found?.isClear], ['invited', true, isClear]);
  }
  assert.equal(questionBack(`${first} That helps.`, INVITATION, first.length), null);
  assert.ok(!isUnanswered(first, INVITATION));
});

test('an invited question is for the employer, even if it could be about the practice', () => {
  for (const text of [
    'Is there a time limit on the probation period?',
    'How many questions do you get from customers a day?',
    'How long does this interview process take?',
    'What do you mean by flexible hours in the ad?',
    'When will I get feedback?',
  ]) {
    const found = questionBack(text, INVITATION);
    assert.deepEqual([found?.topic, found?.isKept, sift(text).answer], ['invited', true, text]);
  }
  assert.equal(sift('Could you repeat the question?').open, 'repeat');
});

test('a "no" after invited questions belongs to the closing words, unless it is the answer', () => {
  for (const example of [
    'How big is the team? |No, that is all, thank you.',
    'How big is the team? |No. That is all. Thank you.',
    'No, |that is all.',
    'Is it remote? No?|',
  ]) {
    assert.equal(closingOfQuestions(example.replace('|', '')), example.split('|')[1], example);
  }
});

test('Done sends an answer that ends with a question, but not a question alone', () => {
  for (const [text, isAnswer] of [
    ['I am bad at delegating. Does that make sense?', true],
    [`${STORY} How many questions are left?`, true],
    ['I have not had a job yet. Can it be from my studies?', false],
    ['Does that make sense?', false],
  ] as const) {
    const found = questionBack(text, ASKED);
    assert.equal(found && endsAnswer(text, found), isAnswer, text);
  }
});

test('a reply is true for what was asked', () => {
  const cv = 'Your CV says: “Cut the codebase by 15%”. How did you achieve that?';
  const setting = { speaks: true, isFollowUp: false, questionsLeft: 1, invitedBefore: 0 };
  function reply(text: string, asked = ASKED, hasReader = false): string {
    const found = questionBack(text, asked);
    return found ? replyTo(found, { ...setting, asked, hasReader }) : '';
  }

  for (const text of Object.values(QUESTIONS).flat()) assert.doesNotMatch(reply(text), /^Yes|^$/);
  assert.match(reply('Which line do you mean?', cv), /“Cut the codebase by 15%”/);
  assert.match(reply('Can it be from my studies?', cv), /what your CV says/);
  assert.match(reply('Who will see my answers?', ASKED, true), /private.+language model/);

  assert.match(reply('What do you mean by “leadership” here?'), /other people to a goal/);
  assert.match(reply('What does leadership mean?'), /other people to a goal/);
  for (const text of ['What does lead time mean?', 'What do you mean by blood pressure?']) {
    assert.match(reply(text, `${ASKED} Was there pressure?`), /no better wording/, text);
  }

  const requests = ['Can you rephrase that?', 'What do you mean?', 'Can you speak more slowly?'];
  assert.deepEqual([...requests, 'Pardon?'].map(repetitionFor), [
    'reword',
    'reword',
    'pace',
    'repeat',
  ]);
});

test('a statement is said back only if it is whole, a fact and not private', () => {
  for (const [answer, statement] of [
    ['Um, I run the, uh, help desk at a bank.', 'run the help desk at a bank'],
    ['I’m a nurse on a stroke ward.', 'are a nurse on a stroke ward'],
    ['I failed the exam twice.', ''],
    ['Today I run the help desk, and I like it.', 'run the help desk'],
    ['So I trained my two new colleagues and then we opened.', 'trained your two new colleagues'],
    ['I led a team. I reduced our costs by 12% in 2015.', 'reduced your costs by 12% in 2015'],
    ['I attempted suicide in March 2021.', ''],
    ['I slapped a colleague at the Christmas party.', ''],
    ['I gave a patient twice her dose of insulin.', ''],
    ['I prepared the wrong dose for a patient.', ''],
    ['I am a coward at heart.', ''],
    ['I was the worst performer on the team.', ''],
    ['If they agree, I lead the new project.', ''],
    ['My boss said, I built the whole system.', ''],
    ['I helped my mother through her illness.', ''],
    ['I worked for three years at the.', ''],
    ['I managed the [inaudible] team.', ''],
    ['I have never led a team.', ''],
  ] as const) {
    assert.equal(statementOf(answer), statement, answer);
  }
  assert.deepEqual(['Yes.', 'Yeah, that’s right.', 'Yes, for a year.'].map(confirms), [
    true,
    true,
    false,
  ]);
});

test('seeded: a question is the end of its text, and a statement has no new word', () => {
  let seed = testSeed(104);
  const pieces = [
    ...Object.values(QUESTIONS).flat(),
    ...RHETORICAL,
    ...ANSWERS,
    ...'"\n—(😀\ud800',
  ];
  const pick = (): string => pieces[(seed = (seed * 48_271) % 2_147_483_647) % pieces.length] ?? '';
  for (let round = 0; round < 500; round += 1) {
    const text = [pick(), pick(), pick()].join(round % 2 ? ' ' : '');
    const found = questionBack(text, round % 3 ? ASKED : INVITATION, round % 40);
    if (found) assert.equal(text.slice(0, found.from) + found.text, text);
    for (const word of statementOf(text).split(' ')) {
      assert.ok(text.includes(word) || word.startsWith('you'), text);
    }
  }
});
