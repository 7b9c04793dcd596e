// Every sentence of the pages for question kits.
import type { Asks, KitChange, KitFormat } from '../api/hiring.ts';

const many = (n: number, one: string, more: string): string => `${n} ${n === 1 ? one : more}`;
const questions = (n: number): string => many(n, 'question', 'questions');
const LEVELS = ['far below the need', 'below the need', 'meets the need', 'above it', 'far above it'];

export const kits = {
  title: 'Kits',
  about: 'The same questions and the same scales for every candidate.',
  all: 'All kits',
  add: 'New kit',
  untitled: 'Kit without a title',
  missing: 'There is no such kit, or it is not yours to see.',

  // What things are called: on fields, in differences and where something is missing.
  fields: {
    id: 'Id',
    title: 'Title',
    role: 'Role',
    description: 'What it looks for',
    practice: 'Candidates may practise with it',
    competencies: 'Competencies',
    questions: 'Questions',
    name: 'Name',
    about: 'What it is',
    anchors: 'Levels',
    text: 'What is asked',
    competency: 'Competency',
    looks_for: 'What a good answer contains',
    follow_ups: 'Follow-up for each point',
    example: 'Example answer',
    reference: 'Reference answer',
    red_flags: 'Red flags',
    probes: 'Probes',
    focus: 'Words of the answer',
    minutes: 'Minutes',
    asks: 'What it asks for',
    'order of competencies': 'Order of the competencies',
    'order of questions': 'Order of the questions',
  },
  competencyN: (n: number): string => `Competency ${n}`,
  questionN: (n: number): string => `Question ${n}`,
  // Counted from 0, as the anchors are.
  level: (at: number): string => (LEVELS[at] ? `Level ${at + 1}: ${LEVELS[at]}` : `Level ${at + 1}`),
  asks: {
    story: 'A story: something that happened',
    intro: 'An introduction: who somebody is',
    motivation: 'A reason: why somebody wants something',
    knowledge: 'Knowledge: to explain or compare something',
    design: 'A plan: how to build or organise something',
    hypothetical: 'An imagined case: what somebody would do',
    fact: 'A fact: a few words are enough',
    opinion: 'An opinion: views, strengths and weaknesses',
    habit: 'A habit: what somebody usually does',
  } satisfies Record<Asks, string>,
  yes: 'Yes',
  no: 'No',
  none: 'nothing',
  formats: { toml: 'TOML', yaml: 'YAML', csv: 'CSV' } satisfies Record<KitFormat, string>,

  list: {
    drafts: 'Drafts',
    own: 'Your organisation’s kits',
    ownEmptyTitle: 'No kit of your own yet',
    ownEmpty: 'Duplicate a built-in one below and change it, or begin with an empty one.',
    builtIn: 'Built-in kits',
    builtInAbout: 'Candidates can practise with these, so duplicate one to hire with it.',
    find: 'Find a kit',
    foundNone: 'No kit has these words in its title or role.',
    counts: (asked: number, competencies: number): string =>
      `${questions(asked)}, ${many(competencies, 'competency', 'competencies')}`,
    practice: 'For practice too',
    noPractice: 'Interviews only',
    draftBy: (by: string, when: string): string => `${by}, ${when}`,
    draftOf: (version: number): string => `Changes to version ${version}`,
    draftNew: 'Not published yet',
    more: 'More',
    moreFor: (title: string): string => `More for ${title}`,
    duplicate: 'Duplicate',
    duplicateNamed: (title: string): string => `Duplicate ${title}`,
    download: (format: string): string => `Download as ${format}`,
  },
  copyOf: (title: string): string => `${title} (copy)`,
  copied: (title: string): string => `${title} is a draft now.`,

  fresh: {
    title: 'New kit',
    about: 'You add what the job needs and the questions next.',
    name: 'Title',
    nameAbout: 'For instance the job: “Nurse, night shift”.',
    roleAbout: 'Left empty, it is the title.',
    begin: 'Begin',
    beginning: 'One moment…',
  },

  edit: {
    neverPublished: 'A draft. Nobody interviews with it yet.',
    version: (n: number): string => `Version ${n} is published.`,
    versionAndDraft: (n: number): string =>
      `Version ${n} is published; your changes are a draft until you publish them.`,
    basics: 'The kit',
    practiceAbout: 'Whoever practises reads the questions. Leave it off for a kit that you hire with.',
    competenciesAbout: 'What the job needs, each with five levels that can be seen in an answer.',
    competenciesEmpty: 'Begin here: what must somebody be able to do?',
    addCompetency: 'Add a competency',
    aboutAbout: 'One sentence.',
    anchorsTitle: 'What can be seen at each level',
    questionsEmpty: 'No question yet.',
    addQuestion: 'Add a question',
    choose: 'Choose one',
    pointsAbout:
      'One short statement per line, most important first, such as “I measured the problem first.”',
    followUpsAbout: 'One line for each point above, in the same order. Asked in practice.',
    exampleAbout: 'Shown after the answer in practice.',
    referenceAbout: 'For factual questions only: a correct answer in a few sentences.',
    redFlagsAbout: 'One per line: what a sound answer would never say, such as “I hid the mistake.”',
    probesAbout: 'What to ask if part of the answer is missing. One per line.',
    asked: (n: number): string => (n === 0 ? 'No question asks for it' : questions(n)),
    readAsks: 'Read it from the words',
    minutes: (n: number): string => many(n, 'minute', 'minutes'),
    total: (minutes: number, without: number): string =>
      `${many(minutes, 'minute', 'minutes')} in all` +
      (without > 0 && minutes > 0 ? `, ${questions(without)} not counted` : ''),
    noTime: 'No minutes are set yet.',
    up: (name: string): string => `Move up: ${name}`,
    down: (name: string): string => `Move down: ${name}`,
    moved: (name: string, at: number, of: number): string => `${name} is now ${at} of ${of}.`,
    remove: 'Remove',
    removeNamed: (name: string): string => `Remove ${name}`,
    removeTitle: (name: string): string => `Remove “${name}”?`,
    removeCompetency: (n: number): string =>
      n === 0
        ? 'Its levels go with it.'
        : `Its levels go with it. ${n === 1 ? 'One question asks' : `${n} questions ask`} for it ` +
          'and will need another competency.',
    removeQuestion: 'Its probes and what a good answer contains go with it.',
    removed: (name: string): string => `${name} was removed.`,
  },

  spread: {
    title: 'How the questions are spread',
    one: (n: number, minutes: number): string =>
      n === 0 ? 'No question' : questions(n) + (minutes > 0 ? `, ${minutes} min` : ''),
  },

  saving: {
    clean: 'Saves itself while you write',
    unsaved: 'Not saved yet',
    saving: 'Saving…',
    saved: 'Saved as a draft',
    failed: 'Not saved',
  },

  meanwhile: {
    saved: (by: string, when: string): string =>
      `${by} saved this draft too, ${when}. Your text is the one that is kept now.`,
    unsaved: (when: string): string =>
      `What you wrote here last, ${when}, was not saved. This device still has it.`,
    you: 'Somebody with your account',
    gone:
      'The draft was published or removed while you were writing. ' +
      'What you write is kept as a new draft.',
    compare: 'Compare',
    title: 'What the other text says differently',
    same: 'Both texts say the same.',
    mine: 'Keep what is here',
    theirs: 'Take the other text',
    taken: 'The other text is here now.',
  },

  lacks: {
    title: 'Still missing before it can be published',
    count: (n: number): string => many(n, 'thing is missing', 'things are missing'),
    more: (n: number): string => `and ${n} more`,
  },

  drop: {
    act: 'Discard the draft',
    title: (name: string): string => `Discard the draft of “${name}”?`,
    whole: 'It was never published, so the whole kit goes.',
    back: (version: number): string => `Version ${version} stays as it is.`,
    done: 'The draft is gone.',
  },

  publish: {
    act: 'Publish',
    title: (name: string): string => `Publish “${name}”?`,
    first: 'This is its first version.',
    since: (version: number): string => `What changes from version ${version}:`,
    same: (version: number): string => `Nothing differs from version ${version}.`,
    keeps: 'Interviews that are already made keep the version they have.',
    version: (n: number): string => `Publish version ${n}`,
    busy: 'Publishing…',
    done: (version: number): string => `Version ${version} is published.`,
    next: 'Use it for a position',
  },

  changes: {
    kinds: { added: 'Added', removed: 'Removed', changed: 'Changed' } satisfies Record<
      KitChange['kind'],
      string
    >,
    of: { kit: 'Kit', competency: 'Competency', question: 'Question' } satisfies Record<
      KitChange['of'],
      string
    >,
    before: 'Before:',
    after: 'Now:',
  },

  versions: {
    title: 'Compare versions',
    one: 'There is one version so far.',
    from: 'From',
    to: 'To',
    name: (n: number, rest: string): string => (rest ? `Version ${n}, ${rest}` : `Version ${n}`),
    same: 'These two do not differ.',
  },

  builtIn: {
    about: (role: string): string => `Built in, for: ${role}. It cannot be changed.`,
    duplicate: 'Duplicate to change it',
    duplicating: 'Duplicating…',
    download: 'Download',
  },

  import: {
    act: 'Import',
    title: 'Import a kit',
    file: 'File',
    fileAbout: 'TOML, YAML or CSV. A kit that you download here shows how it is written.',
    taken: (name: string): string => `From ${name}. You can mend the text here.`,
    text: 'Or its text',
    big: 'This file is larger than any kit. Choose another one.',
    check: 'Check it',
    checking: 'Checking…',
    wrong: (format: string, n: number): string =>
      `Read as ${format}. ${n === 1 ? 'One thing is' : `${n} things are`} wrong:`,
    unread: (format: string): string => `This could not be read as ${format}.`,
    mend: 'Mend it in the text above, or keep it as a draft and go on here.',
    fresh: (title: string, counts: string): string => `“${title}” is a new kit: ${counts}.`,
    beside: (title: string): string =>
      `A built-in kit has the same id and stays as it is. “${title}” becomes a kit of your own.`,
    changes: (title: string): string => `“${title}” is there already. This would change:`,
    same: (title: string): string => `“${title}” is there already, with the same text.`,
    replaces: (by: string, when: string): string =>
      `There is a draft of it by ${by}, ${when}. It will be replaced.`,
    draft: 'Keep as draft',
    kept: 'It is kept as a draft.',
  },
};
