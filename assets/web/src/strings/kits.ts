// Every sentence of the pages for question kits.
import type { Asks, KitChange, KitFormat } from '../api/hiring.ts';

const many = (n: number, one: string, more: string): string => `${n} ${n === 1 ? one : more}`;
const questions = (n: number): string => many(n, 'question', 'questions');
const LEVELS = [
  'well below requirements',
  'below requirements',
  'meets requirements',
  'exceeds requirements',
  'far exceeds requirements',
];

export const kits = {
  title: 'Kits',
  all: 'All kits',
  add: 'New kit',
  titleExample: 'Nurse, night shift',
  create: 'Create kit',
  duplicateToEdit: 'Duplicate to edit',
  untitled: 'Untitled kit',
  missing: 'This kit does not exist, or you do not have access to it.',

  // What things are called: on fields, in differences and where something is missing.
  fields: {
    id: 'ID',
    title: 'Title',
    role: 'Role',
    description: 'Description',
    practice: 'Available for candidates to practise with',
    competencies: 'Competencies',
    questions: 'Questions',
    name: 'Name',
    about: 'Definition',
    anchors: 'Rating levels',
    text: 'Question text',
    competency: 'Competency',
    looks_for: 'Key points of a good answer',
    essential: 'Essential points',
    follow_ups: 'Follow-up for each point',
    example: 'Example answer',
    reference: 'Reference answer',
    red_flags: 'Red flags',
    probes: 'Follow-up questions for interviewers',
    focus: 'Keywords',
    minutes: 'Minutes',
    asks: 'Question type',
    'order of competencies': 'Order of the competencies',
    'order of questions': 'Order of the questions',
  },
  competencyN: (n: number): string => `Competency ${n}`,
  questionN: (n: number): string => `Question ${n}`,
  competencyNote: (n: number, minutes: number): string =>
    n === 0 ? 'No questions' : questions(n) + (minutes > 0 ? ` · ${minutes} min` : ''),
  questionNote: (competency: string | undefined, minutes: number | null): string =>
    [competency, minutes && `${minutes} min`].filter(Boolean).join(' · '),
  // Counted from 0, as the anchors are.
  level: (at: number): string => (LEVELS[at] ? `Level ${at + 1}: ${LEVELS[at]}` : `Level ${at + 1}`),
  asks: {
    story: 'Behavioural: a past experience',
    intro: 'Introduction: the candidate’s background',
    motivation: 'Motivation: why they want something',
    knowledge: 'Knowledge: explain or compare something',
    design: 'Design: how to build or organise something',
    hypothetical: 'Situational: what they would do',
    fact: 'Factual: a short answer is enough',
    opinion: 'Opinion: views, strengths and weaknesses',
    habit: 'Working style: what they usually do',
  } satisfies Record<Asks, string>,
  yes: 'Yes',
  no: 'No',
  none: 'none',
  formats: { toml: 'TOML', yaml: 'YAML', csv: 'CSV' } satisfies Record<KitFormat, string>,

  list: {
    columns: ['Kit', 'Questions', 'Actions'],
    draftColumns: ['Kit', 'Status'],
    drafts: 'Drafts',
    own: 'Your organisation’s kits',
    ownEmptyTitle: 'No custom kits yet',
    ownEmpty: 'A new position drafts one from its ad. You can also duplicate a kit below, or write your own.',
    builtIn: 'Built-in kits',
    find: 'Find a kit',
    foundNone: 'No results. Try a different title or role.',
    counts: (asked: number, competencies: number): string =>
      `${questions(asked)}, ${many(competencies, 'competency', 'competencies')}`,
    practice: 'Available for practice',
    draftBy: (by: string, when: string): string => `${by}, ${when}`,
    draftOf: (version: number): string => `Changes to version ${version}`,
    draftNew: 'Not published yet',
    moreFor: (title: string): string => `More actions for ${title}`,
    duplicate: 'Duplicate',
    download: (format: string): string => `Download as ${format}`,
  },
  copyOf: (title: string): string => `${title} (copy)`,
  copied: (title: string): string => `${title} was created as a draft.`,

  edit: {
    version: (n: number): string => `Version ${n}`,
    versionAndDraft: (n: number): string => `Version ${n}, with unpublished changes`,
    practiceAbout:
      'Anyone who practises can see the questions. Leave this off for kits used in hiring.',
    addCompetency: 'Add a competency',
    choose: 'Choose one',
    levelExample: 'What an interviewer sees or hears at this level',
    essential: (n: number): string => (n > 0 ? `Essential points (${n})` : 'Essential points'),
    essentialAbout:
      'A practice answer that misses a ticked point is never Good. Tick only what must not be ' +
      'left out, such as calling for help.',
    checked: (n: number): string => `Only the first ${n} key points are checked.`,
    more: 'Red flags, example answers and type',
    hints: {
      looks_for: 'One per line, most important first, such as “I measured the problem first.”',
      probes: 'One per line: what to ask if the answer is incomplete',
      red_flags: 'One per line: what a sound answer would never say, such as “I hid the mistake.”',
      follow_ups: 'One line for each key point, in the same order. Asked in practice.',
      example: 'Shown after the answer in practice',
      reference: 'For factual questions: a correct answer in a few sentences',
    },
    asked: (n: number): string => n === 0 ? 'No questions' : questions(n),
    readAsks: 'Detect automatically',
    up: 'Move up',
    down: 'Move down',
    moved: (name: string, at: number, of: number): string => `${name} is now ${at} of ${of}.`,
    remove: 'Remove',
  },

  saving: {
    clean: 'Saved',
    unsaved: 'Saving…',
    saving: 'Saving…',
    saved: 'Saved',
    failed: 'Not saved',
    conflict: 'Saving is paused',
  },
  conflict: {
    saved: (by: string, when: string): string => `${by} changed this draft on ${when}.`,
    published: (version: number): string =>
      `Someone else published this kit or discarded its draft. It is now at version ${version}.`,
    you: 'Someone using your account',
    paused: 'Your changes are kept on this device until you review theirs.',
    review: 'Review changes',
    title: 'Two people changed this kit',
    theirChanges: 'Their changes',
    overlaps: 'You both changed',
    overlapsAbout: 'Combining replaces their text with yours here, and keeps everything else.',
    noOverlaps: 'You changed different things, so combining keeps all changes.',
    combine: 'Combine both',
    mine: 'Keep only mine',
    theirs: 'Keep only theirs',
    combined: 'The changes were combined.',
    kept: 'Your version was kept.',
  },

  meanwhile: {
    unsaved: (when: string): string =>
      `Your changes from ${when} were not saved. They are still on this device.`,
    gone:
      'The draft was published or deleted while you were editing. Your changes are saved as a ' +
      'new draft.',
    compare: 'Compare',
    title: 'Differences in the other version',
    same: 'The two versions are identical.',
    mine: 'Keep this version',
    theirs: 'Use the other version',
    taken: 'Switched to the other version.',
  },

  lacks: {
    title: 'Required before publishing',
    count: (n: number): string => many(n, 'item is missing', 'items are missing'),
    more: (n: number): string => `and ${n} more`,
  },

  drop: {
    act: 'Discard draft',
    title: (name: string): string => `Discard the draft of “${name}”?`,
    whole: 'This kit was never published, so it will be deleted.',
    back: (version: number): string => `Version ${version} is not affected.`,
    done: 'Draft discarded.',
  },

  publish: {
    act: 'Publish',
    title: (name: string): string => `Publish “${name}”?`,
    first: 'This is the first version.',
    since: (version: number): string => `Changes since version ${version}:`,
    same: (version: number): string => `No changes since version ${version}.`,
    keeps: 'Existing interviews keep their current version.',
    version: (n: number): string => `Publish version ${n}`,
    busy: 'Publishing…',
    done: (version: number): string => `Version ${version} is published.`,
    next: 'Use for a position',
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
    after: 'After:',
  },

  versions: {
    title: 'Compare versions',
    one: 'There is only one version so far.',
    from: 'From',
    to: 'To',
    name: (n: number, rest: string): string => (rest ? `Version ${n}, ${rest}` : `Version ${n}`),
    same: 'These versions are identical.',
  },

  import: {
    act: 'Import',
    title: 'Import a kit',
    file: 'Drop or choose a file',
    fileAbout: 'Excel, CSV, ODS, TOML or YAML. Download any kit to see the format.',
    taken: (name: string): string => `Loaded from ${name}. You can edit the text here.`,
    text: 'Or paste the text',
    sheet: 'Sheet',
    warnings: 'Also check:',
    stale: 'Someone else has just changed this kit. Validate again to see the changes.',
    check: 'Validate',
    checking: 'Validating…',
    wrong: (format: string, n: number): string =>
      `Found ${many(n, 'problem', 'problems')} in the ${format}:`,
    unread: (format: string): string => `This could not be read as ${format}.`,
    mend: 'Correct the text above, or save it as a draft and continue in the editor.',
    fresh: (title: string, counts: string): string => `“${title}” is a new kit: ${counts}.`,
    beside: (title: string): string =>
      `A built-in kit has the same ID and is not affected. “${title}” is imported as a custom ` +
      'kit.',
    changes: (title: string): string => `“${title}” already exists. Importing makes these changes:`,
    same: (title: string): string => `“${title}” already exists with the same content.`,
    replaces: (by: string, when: string): string =>
      `This replaces a draft saved by ${by} on ${when}.`,
    draft: 'Save as draft',
    kept: 'Saved as a draft.',
  },
};
