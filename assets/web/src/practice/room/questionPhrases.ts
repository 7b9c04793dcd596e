// What a question to the interviewer is about. Sentences are matched in lower case, without
// punctuation or apostrophes.

export type Topic =
  | 'length'
  | 'verdict'
  | 'remaining'
  | 'detail'
  | 'meaning'
  | 'invent'
  | 'count'
  | 'source'
  | 'hearing'
  | 'identity'
  | 'recording'
  | 'language'
  | 'begin'
  | 'hint'
  | 'later'
  | 'either'
  | 'line'
  | 'privacy'
  | 'confidential'
  | 'aids'
  | 'stop'
  | 'optional'
  | 'cv'
  | 'smallTalk'
  | 'pace'
  | 'employer'
  | 'choice'
  | 'other';

export interface Known {
  topic: Topic;
  // No story has these words, so they also count at the end of a long answer.
  isAnywhere: boolean;
}

const either = (...patterns: string[]): RegExp => new RegExp(patterns.join('|'));

const YOU_WANT = '(do|would|did) you (want|like|need|expect|prefer)';
const MUST_I = `((should|shall|can|may|could) i|do i (have|need) to|am i (supposed|meant|allowed) to|${YOU_WANT} me to)`;
const IS_IT_OK = '(is|would) (it|that) (be )?(ok|okay|alright|all right|fine) (if i|to)';
const MUST_IT =
  '((can|could|should|must|may) (it|this|that|the example)|does (it|this|that|the example) (have|need) to)';
const TELL =
  '(talk|speak|use|give|tell|mention|pick|choose|start|begin|focus|describe|include|answer|draw|go (back|through|over|into)|cover|share)';
const SETTING =
  '(work|job|jobs|professional|professionally|workplace|stud(y|ies)|school|college|uni|university|class|course|coursework|academic|internship|placement|volunteer\\w*|personal|private|home|life|sports?|hobb(y|ies)|club|anywhere|any (setting|context))';
const MY_WORDS =
  '(this( (interview|practice))?|it|(my|these|the) (answers?|results?|report)|what i (say|write|type))';
const WORKPLACE =
  '(salary|pay|wage|hours|shifts?|benefits|team|company|organi[sz]ation|office|remote|hybrid|(full|part) time|contract|position|role|job|vacancy|training|holidays?|start date|report to)';

// The first match counts.
const ANYWHERE: [Topic, RegExp][] = [
  [
    'length',
    either(
      `^how (long|much time|many (minutes|words|seconds)) (${MUST_I} (talk|speak|answer|go on|write|type)|${YOU_WANT}($| (me to|it|this|(my|the) answers?)\\b)|should (it|this|(my|the|each) answers?) be)`,
      '^how (long|much time|many minutes) (do i (have|get)|have i got|is left)( left)?( (for|to answer|to talk|to speak)\\b.*)?$',
      '^(is there|do i have|whats the|what is the) (a |any )?(time|word) limit',
      `^(${MUST_I} keep (it|this) (short|brief)|${YOU_WANT} (the|a) (short|long|brief|quick) (version|answer|one))`,
    ),
  ],
  [
    'verdict',
    either(
      '^(does|did) (that|this) (answer|help|cover)( (it|(your|the) question))?$',
      '^(did|have) i answer(ed)? (it|(your|the) question)',
      '^(is|was) (that|this) (enough|too (long|short|much)|what you (meant|wanted|were (looking|asking) for|are looking for)|(the )?(kind|sort) of (thing|answer|example)|a good (answer|example))',
      '^(am i on the right track|how am i doing|how was that|does that make sense)',
      '^(when )?(will|do) i (get|see) (any |some |my |the )?feedback',
    ),
  ],
  [
    'remaining',
    /^(how many (more )?questions (are|do (we|you)|will|have we|to go|left)|is (this|that) the last (question|one)|how long (is|does|will) this interview)/,
  ],
  [
    'detail',
    either(
      `^how (much detail|detailed|technical|specific|deep|in depth) (${MUST_I}|${YOU_WANT}($| (me|it|this|here)\\b)|should (it|this|my)\\b)`,
      `^(${YOU_WANT} (some |any )?(more )?details?|${MUST_I} go into (more )?detail)`,
    ),
  ],
  [
    'meaning',
    /^(what (exactly )?do you mean (exactly )?(by|with|when you say)|what did you mean by) /,
  ],
];

const AT_OPENING: [Topic, RegExp][] = [
  [
    'line',
    /^(which|what) (line|result|figure|quote|part of my (cv|resume))( (of|in|from) my \w+)?( (do|did) you mean| are you (asking|talking|referring) \w+| (is|was) (it|that))?$/,
  ],
  [
    'privacy',
    either(
      `^(who( else)?|(will|can|could|does|do|would|is) (my|the|an?|any\\w*|other) ?(\\w+ ){0,2}?)( ?(will|can|is going to|going to|gets to|be able to))? ?(sees?|reads?|hears?|listens? to|ha(s|ve) access to) ${MY_WORDS}$`,
      `^(is|are|will) ${MY_WORDS} (be |stay |kept )?(private|confidential|anonymous|shared|sent to|seen by)\\b`,
    ),
  ],
  [
    'confidential',
    new RegExp(`^(${MUST_I}|${IS_IT_OK}|what if) .*\\b(confidential|classified|nda)\\b`),
  ],
  [
    'aids',
    new RegExp(
      `^(${MUST_I}|${IS_IT_OK}) (use|ask|check|read( from)?|look at) (my |an? |some |the )?(notes|script|chat ?gpt|ai|google|internet|phone)( (for|to) .+)?$`,
    ),
  ],
  [
    'stop',
    new RegExp(
      `^((can|could|may|shall) we|(can|could|may|how do) i|${IS_IT_OK}) ((stop|pause|quit|finish|end|leave)( (here|now|early|for (now|today)|(the|this) interview))*|(have|take) a (short |quick )?break|(continue|carry on|finish|do this|start( again)?) (later|tomorrow|another (time|day)))$`,
    ),
  ],
  ['optional', /^(do i (have|need) to|must i) answer( (this|that|it)( one| question)?)?$/],
  ['cv', /^(have|did|do|can) you (already )?(read|seen?|got|have|look(ed)? at) my (cv|resume)/],
  ['smallTalk', /^(how are you( doing)?|hows it going|how is your day)( today)?$/],
  ['pace', /^(can|could|would) you (please )?(slow down|(speak|talk|read|go) .*(slow|loud|fast))/],
  [
    'meaning',
    either(
      '^what does .+ (mean|stand for)( (here|exactly|in this \\w+))?$',
      '^((what is|whats) meant by|what counts as|(can|could) you be (a bit )?more specific)',
      '^((can|could|would) you (please )?(define|explain|clarify|rephrase|reword|simplify)|how (do|would) you define) ',
    ),
  ],
  [
    'invent',
    either(
      `^(${MUST_I}|${IS_IT_OK}|${MUST_IT}|${YOU_WANT}) .*\\b(make \\w+( \\w+)? up|made up|lie|exaggerate|invent\\w*|hypothetical|imaginary|(be|a) (real|true))\\b`,
      '^what if (i (dont|do not|cant|havent|have (no|not|never)|never)|ive (never|not)|(that|it)( has|s)? never)',
    ),
  ],
  [
    'count',
    either(
      `^how many( \\w+){0,2} (${MUST_I}|${YOU_WANT}|are you)`,
      `^(${YOU_WANT}|${MUST_I} \\w+( you)?) (just |only )?(one|more than one|several|two|a few)( \\w+)?( or .+)?$`,
      '^is (just )?one( \\w+)? enough',
    ),
  ],
  [
    'language',
    new RegExp(
      `^(${MUST_I}|${IS_IT_OK}|${MUST_IT}) .*\\b(english|german|spanish|french|language)$`,
    ),
  ],
  [
    'source',
    either(
      `^((do |did )?you mean|are you (asking|looking|talking|after)|${YOU_WANT} (an?|one|something)|${MUST_IT}|is (this|that) (about|only|just)|${MUST_I} (use|give|pick|choose|take|draw)|${IS_IT_OK} (use|give|pick|choose|take))\\b.*\\b${SETTING}\\b`,
      `^(does|do|would|will|is|are) .*\\b${SETTING}\\b.* (count|ok|okay|fine|alright|all right|acceptable|do)( (too|as well|here))?$`,
    ),
  ],
  [
    'hearing',
    /^(can|could|do) you (still )?hear me|^(are you (still )?(there|listening)|is (this|my|the) (mic|microphone) (on|working))/,
  ],
  [
    'identity',
    /^(are you|is this|am i (talking|speaking) (to|with)) (an? )?(real|human|person|ai|robot|bot|computer|machine)|^(who are you|(whats|what is) your name)$/,
  ],
  [
    'recording',
    /^(is (this|it|my \w+)|am i|are we) (being )?(recorded|saved|stored)|^(are|do) you record/,
  ],
  [
    'begin',
    new RegExp(
      `^(${MUST_I}|do i) (just )?(start|begin|go ahead|answer)( (now|talking|speaking|typing))*$`,
    ),
  ],
  [
    'hint',
    either(
      '^((can|could|would) (you (please )?give me|i (have|get))|do you have) (an?|any|some) (hints?|examples?|clue|tips?)',
      '^what (kind of \\w+ |sort of \\w+ |exactly )?(are you looking for|(do you want|would you like) (me to say|to (hear|know)))',
    ),
  ],
  [
    'later',
    /^(can|could|may) (i|we) ((come|go|get) back($| to (this|that|it|(the|an?|my) (\w+ )?(question|answer|one)|question)\b)|(change|redo) my (last|previous|earlier) answer)/,
  ],
  ['either', /^((do |did )?you mean|are you (asking|referring|talking about)) /],
  [
    'choice',
    new RegExp(
      `^((can|may|could) i|${IS_IT_OK}|(do|would) you mind if i) (also |just )?${TELL}\\b(?!.* or )`,
    ),
  ],
  [
    'employer',
    either(
      `^(what is|whats|what are|how (big|large|many \\w+|much) (is|are|does)( in| on)?) (the|your|this) (\\w+ )?${WORKPLACE}( (like|pay|for this \\w+|here))?$`,
      `^(is|does|will|would) (this|the) (job|role|position) `,
      `^is (this|it) (an? |for (an?|the) )?(\\w+ ){0,2}${WORKPLACE}$`,
    ),
  ],
];

export function knownTopic(sentence: string): Known | null {
  const find = (topics: [Topic, RegExp][]) => topics.find(([, it]) => it.test(sentence))?.[0];
  const anywhere = find(ANYWHERE);
  const topic = anywhere ?? find(AT_OPENING);
  return topic
    ? { topic, isAnywhere: anywhere !== undefined || sentence.startsWith('do you mean') }
    : null;
}

// For a question that is not known, the topic whose reply suits any question of its form.
export function guessedTopic(sentence: string): Topic {
  if (new RegExp(`\\b${SETTING}\\b`).test(sentence) && /^(at|from|in) /.test(sentence))
    return 'source';
  if (new RegExp(`^${MUST_I} `).test(sentence)) return 'choice';
  if (NARROWS.test(sentence) || / or (?!not\b)/.test(sentence) || sentence.endsWith('you mean'))
    return 'either';
  if (ASKS_LEAVE.test(sentence) && !sentence.startsWith('do you like ')) return 'choice';
  return new RegExp(`\\b(the|this|your) ${WORKPLACE}\\b`).test(sentence) ? 'employer' : 'other';
}

// A fragment that offers a reading of the question: "At work?"
export const NARROWS = /^(at|from|in|as in|for|about|any|just|only)\b/;

// What the person may do, or should.
export const ASKS_LEAVE = new RegExp(`\\b(${MUST_I}|${IS_IT_OK}|${YOU_WANT}|mind if i)\\b`);

// Words before a question that belong to it.
export const LEAD_IN =
  /^((sorry|im sorry|excuse me|oh|ok|okay|so|well|and|but|or|wait|actually|also|like|hi|hello|sure|yes|yeah|right|alright|please|roughly|just (to|so i) (clarify|check|be clear|be sure|understand|know)|to clarify|(just )?(a |one )?(quick )?question( first)?|before i (answer|start|begin)|(thats a )?good question|(can|may|could) i (just )?(ask|check)( you)?( something| a question)?( first)?) )*/;

// The verb comes before its subject, so it is a question even without a question mark.
const AUXILIARY = '(is|are|am|was|were|do|does|did|can|could|may|should|shall|would|will|have|has)';
export const INVERTED = either(
  '^(is|are|am|was|were|does|did|can|could|may|should|shall|would|will|has) (i|you|we|it|this|that|there|they)\\b',
  '^(do|have) (i|you|we|they)\\b',
  '^(is|are|does|would|will|can|could) (an?|the|my|any) ',
  '^(what|which|where|who|(what|which) (kind|sort) of \\w+|how \\w+) (is|are|does) (it|this|the)\\b',
  `^(what|whats|how|which|who|when|where|why)( (?!i\\b|we\\b|that\\b)\\w+){0,3} ${AUXILIARY} (i|you|we|they)\\b`,
);
export const YES_OR_NO = new RegExp(`^${AUXILIARY} `);

// These look like questions, and open an answer.
export const RHETORICAL = either(
  '^(have|did|do) you (ever|remember)\\b|^(did|do) you know (that|the|how|what its)\\b|^(you know|guess|want to know) (what|why|how)',
  '^(can|would|could) you (imagine|believe)|^(who|what) (doesnt|wouldnt|hasnt|isnt)|^(isnt|arent|doesnt|dont|wouldnt) ',
  '^(what can i (say|tell you)|where (do|should|shall) i (even )?(start|begin)|where to (start|begin)|how (do|can|should|shall) i (put|say|explain)|can i (just say|be (\\w+ )?honest|tell you (a secret|something)))',
  '^(should|were|had) (i|it|you|we)\\b.* (i|we) (would|will)\\b|^(should|were|had) i\\b.* (id|ill)\\b',
);

// "I would like to know…", after the interviewer has invited questions.
export const INDIRECT =
  /\b((like|love|want|wanted|curious|keen|interested) to (know|ask|hear|learn|understand|find out)|wonder(ing|ed)?|curious (about|how|what|whether|if)|(tell|telling) me|my (\w+ )?question is)\b/;
