// Screen text that explains the signals of an answer's analysis.
import type { SignalName, Star } from '../../api/types.ts';
import { plain } from '../../strings.ts';

export const signalText = {
  signalsAbout: {
    structure: 'How clearly the answer sets out the situation, the action and the result.',
    ownership: 'How clearly the answer says what you did yourself.',
    quantified_evidence: 'Numbers that measure something.',
    specificity: 'How concrete the answer is: names, places, numbers and tools.',
    trade_off: 'Whether the answer appears to consider alternatives.',
    causal: 'Whether the answer appears to give reasons.',
    relevance: 'How closely the answer appears to address the question.',
    filler_rate: 'Filler words per 100 words. Lower is better.',
    words_per_minute: 'Words spoken per minute.',
    pause_share: 'Share of the time spent in silence.',
    length_words: 'Number of words in the answer.',
    consistency: 'How well your statements match your CV and your other answers.',
    content: 'How much of the question’s key points or reference answer the content check found.',
    wording:
      'How closely your word choice resembles model-written answers that a language model ' +
      'graded high. It does not show whether the content is right.',
  } satisfies Record<SignalName | 'consistency' | 'content' | 'wording', string>,

  levels: { low: 'low', fair: 'fair', good: 'good', none: 'not enough text yet' },
  meterText: (value: string, level: string): string => `${value}, ${level}`,

  stars: {
    situation: { letter: 'S', word: 'Situation' },
    task: { letter: 'T', word: 'Task' },
    action: { letter: 'A', word: 'Action' },
    result: { letter: 'R', word: 'Result' },
    reflection: { letter: 'L', word: 'Learning' },
    other: { letter: '–', word: 'Other' },
  } satisfies Record<Star, { letter: string; word: string }>,

  // What makes a sentence weak; codes that are not here are shown in words.
  weak: {
    vague: 'This is vague. Name the tool, number or place.',
    hedged: 'This sounds uncertain. Say what you know and what you do not.',
    filler: 'This has several filler words. Leave them out.',
    long: 'This sentence is long. Split it in two.',
    repeated: 'This repeats an earlier sentence, so it only counts once.',
  } as Record<string, string>,

  // Why words are marked; rules that are not here are shown by their name.
  rules: {
    'structure.situation': 'situation',
    'structure.task': 'task',
    'structure.action': 'action',
    'structure.result': 'result',
    'structure.reflection': 'learning',
    'ownership.words': 'suggests your own contribution',
    'quantified.number_and_unit': 'number and unit',
    'quantified.change': 'before and after',
    'specificity.figure': 'number',
    'specificity.name': 'name',
    'specificity.vague': 'vague word',
    'specificity.hedge': 'hedge',
    'trade_off.words': 'suggests an alternative',
    'causal.words': 'suggests a reason',
    'wording.for': 'typical of model-written answers that a language model graded high',
    'wording.against': 'typical of model-written answers that a language model graded low',
    'relevance.focus_term': 'term from the question',
    'filler_rate.sound': 'filler word',
    'number.team_size': 'team size',
    'number.experience': 'years of experience',
    'number.metric': 'metric',
    'number.amount': 'amount',
    'number.count': 'count',
    'number.duration': 'duration',
    'date.start': 'start date',
    'date.end': 'end date',
    'date.length': 'length of time',
    'role.rank': 'job title',
    'study.degree': 'degree',
    'tool.denied': 'tool or technology',
    'negation.never': 'one statement denies the other',
    negation: 'one statement denies the other',
    opposite: 'opposite statements',
  } as Record<string, string>,
  counts: { for: 'counts for', against: 'counts against' },
};

export function ruleName(rule: string): string {
  return signalText.rules[rule] ?? plain(rule).toLowerCase();
}

export function signalAbout(name: string): string {
  return (signalText.signalsAbout as Record<string, string>)[name] ?? '';
}
