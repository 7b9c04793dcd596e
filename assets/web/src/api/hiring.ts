// What the pages of hiring need from the server: positions, kits, appointments, scorecards,
// decisions. The shapes first, the calls below.
import { del, get, post, put } from './client.ts';
import { allPages, atCursor } from './pages.ts';
import type { Evidence, Id, Page, Sentence, Signal, Time } from './types.ts';

export interface Competency {
  id: string;
  name: string;
  about: string;
  // What can be seen at levels 1 to 5.
  anchors: string[];
}

// What a question asks for.
export type Asks =
  | 'story'
  | 'intro'
  | 'motivation'
  | 'knowledge'
  | 'design'
  | 'hypothetical'
  | 'fact'
  | 'opinion'
  | 'habit';

export interface WholeQuestion {
  id: string;
  text: string;
  competency: string;
  looks_for: string[];
  follow_ups?: string[];
  example?: string | null;
  reference?: string | null;
  red_flags?: string[];
  focus: string[];
  probes: string[];
  minutes: number | null;
  // Null: it is read from its words.
  asks: Asks | null;
}

export interface WholeKit {
  id: string;
  version: number;
  title: string;
  role: string;
  description: string;
  practice: boolean;
  built_in: boolean;
  competencies: Competency[];
  questions: WholeQuestion[];
}

// What is sent back to be published: without what the server adds.
export type KitText = Omit<WholeKit, 'version' | 'built_in'>;

export interface KitList {
  items: WholeKit[];
  // Kits that somebody is working on; nobody interviews with them yet.
  drafts: { id: string; title: string; at: Time; by: string }[];
}

export interface KitDraft {
  // As it was saved: it may lack anything.
  kit: Partial<KitText>;
  at: Time;
  by: string;
  // What is still wrong with it.
  wrong: Wrong[];
}

export interface Wrong {
  field: string;
  detail: string;
}

export interface KitChange {
  kind: 'added' | 'removed' | 'changed';
  of: 'kit' | 'competency' | 'question';
  // The competency or the question, by its name or text.
  name: string;
  field?: string;
  before?: string;
  after?: string;
}

// What a file would become; nothing is stored by reading it.
export interface KitReading {
  kit: KitText | null;
  wrong: Wrong[];
  // Against the newest version under the same id; null where there is none.
  changes: KitChange[] | null;
}

export type KitFormat = 'toml' | 'yaml' | 'csv';

export interface Round {
  id: string;
  title: string;
  minutes: number;
  // Competencies of the kit that this round looks at.
  competencies: string[];
  interviewers: Id[];
}

export interface PositionText {
  title: string;
  kit_id: string | null;
  rounds: Round[];
  // Who decides.
  deciders: Id[];
  // Days after closing until everything about its candidates goes; null: the rule for all live
  // interviews holds.
  retention_days: number | null;
  // Whether candidates are shown the separate, voluntary form on sex and ethnicity.
  asks_demographics: boolean;
}

export interface PositionLine extends PositionText {
  id: Id;
  state: 'open' | 'closed';
  owner: Id;
  kit: { id: string; version: number; title: string } | null;
  created_at: Time;
  closed_at: Time | null;
  candidates: number;
  // Cards that should be in by now.
  cards_missing: number;
}

export interface Position extends PositionLine {
  // Whoever is named by an id anywhere in here.
  names: Record<Id, string>;
  // The competencies of the pinned kit, with who looks at them.
  coverage: { competency: string; name: string; rounds: string[] }[];
  // Gaps and repeats, in words.
  warnings: string[];
  people: Applicant[];
  // What is left of candidates who were removed by the retention rule; null while nobody was.
  totals: { candidates: number; outcomes: Record<string, number> } | null;
}

export interface Applicant {
  person_id: Id;
  display_name: string;
  email: string;
  interviews: {
    interview_id: Id;
    round: string | null;
    state: 'scheduled' | 'lobby' | 'live' | 'finished' | 'cancelled';
    starts_at: Time | null;
    cards: { submitted: number; due: number };
    // Null also while it is closed to whoever looks.
    decision: Outcome | null;
    contested: number;
  }[];
}

export interface AppointmentText {
  starts_at: Time;
  minutes: number;
  // An IANA name, such as Europe/Berlin.
  time_zone: string;
  // The link of a meeting elsewhere.
  place: string | null;
}

export interface Appointment extends AppointmentText {
  interview_id: Id;
  title: string;
  ends_at: Time;
  state: string;
  // Counts changes, as calendars do.
  sequence: number;
  position: { id: Id; title: string } | null;
  round: string | null;
  people: { person_id: Id; display_name: string; part: string }[];
  // Only for whoever leads it: what to send to whom.
  letters?: Letter[];
}

export interface Letter {
  has_guest_link: boolean;
  person_id: Id;
  display_name: string;
  email: string;
  subject: string;
  text: string;
  // `off`: no mail server is set, so copy it. `none`: there is one, and no mail to them is on record.
  mail: 'off' | 'none' | 'waiting' | 'sent' | 'failed';
  why?: string;
}

// What a candidate is told before the interview.
export interface Guide {
  interview_id: Id;
  organisation: string;
  title: string;
  state: string;
  starts_at: Time | null;
  minutes: number | null;
  time_zone: string | null;
  place: string | null;
  people: { display_name: string; part: string }[];
  adjustments: Adjustments;
  asks_demographics: boolean;
  // Until when it is kept; null: until somebody erases it.
  kept_until: Time | null;
}

export interface Adjustments {
  // In percent.
  more_time: 0 | 25 | 50 | 100;
  text_only: boolean;
  no_delivery: boolean;
  note: string;
}

// What was kept of a candidate, for themselves.
export interface KeptWords {
  items: { seq: number; at: Time; question: string | null; text: string }[];
  next: string | null;
  contests: Contest[];
}

export interface Contest {
  id: Id;
  seq: number;
  passage: string;
  text: string;
  at: Time;
}

export interface DemographicForm {
  asked: boolean;
  about: string;
  questions: { id: 'sex' | 'ethnicity'; label: string; options: { id: string; label: string }[] }[];
  answers: { sex: string | null; ethnicity: string | null };
  // Answers exist, but were saved on another device and are not shown.
  answers_hidden: boolean;
}

export type Recommendation = 'strong_no' | 'no' | 'yes' | 'strong_yes';
export type Outcome = 'advance' | 'hold' | 'decline' | 'offer';

export interface Rating {
  competency: string;
  rating: number | null;
  not_assessed: boolean;
  evidence: string;
}

export interface Amendment {
  at: Time;
  reason: string;
  ratings?: Rating[];
  recommendation?: Recommendation;
  summary?: string;
}

export interface Card {
  state: 'empty' | 'draft' | 'submitted' | 'declined';
  ratings: Rating[];
  recommendation: Recommendation | null;
  summary: string;
  submitted_at: Time | null;
  amendments: Amendment[];
  declined_because?: string;
}

export interface OwnCard extends Card {
  private_note: string;
  saved_at: Time | null;
}

export interface CardPatch {
  ratings?: { competency: string; rating?: number | null; not_assessed?: boolean; evidence?: string }[];
  recommendation?: Recommendation | null;
  summary?: string;
  private_note?: string;
}

export interface Cards {
  // The card's fields are there where it is open to whoever looks.
  items: ({ person_id: Id; display_name: string; state: Card['state'] } & Partial<Card>)[];
  open: boolean;
  why: string;
  // Competencies that nobody assessed; only where the cards are open.
  unassessed?: string[];
}

// The kit as it was when the interview was made.
export interface InterviewKit {
  kit: WholeKit | null;
  // Which of its questions became which of the interview's, and who has which competency.
  questions: Record<Id, string>;
  assigned: { person_id: Id; competencies: string[] }[];
}

export interface EngineView {
  items: {
    answer_id: Id;
    question_id: Id;
    question: string;
    competency: string | null;
    seq: number;
    text: string;
    signals: Record<string, Signal>;
    sentences: Sentence[];
    conflicts: { rule: string; severity: string; a: { text: string }; b: { text: string } }[];
    quotes: { text: string; from: number; to: number; why: string }[];
  }[];
  about: string;
}

export interface Decision {
  outcome: Outcome;
  reason: string;
  anyway: string | null;
  by: Id;
  display_name: string;
  at: Time;
}

export interface Decisions {
  items: Decision[];
  // Whether whoever looks may decide now, and if not, why not.
  may_decide: boolean;
  why: string;
}

export interface Estimate {
  value: number | null;
  low: number | null;
  high: number | null;
}

export interface Reliability {
  // False if older interviews were left out.
  complete: boolean;
  n_interviews: number;
  n_ratings: number;
  alpha: Estimate;
  icc: Estimate & { model: string };
  icc_k: Estimate & { model: string };
  enough: boolean;
  why: string;
  // Only interviewers with enough ratings of their own.
  interviewers: { person_id: Id; display_name: string; n_ratings: number; severity: Estimate }[];
}

// How one's own ratings lie beside those of others on the same candidates.
export interface OwnRating {
  // False if older interviews were left out.
  complete: boolean;
  n_interviews: number;
  n_ratings: number;
  severity: Estimate;
  enough: boolean;
  why: string;
}

export interface Fairness {
  n: number;
  enough: boolean;
  why: string;
  tables: {
    id: 'sex' | 'ethnicity' | 'both';
    title: string;
    rows: {
      group: string;
      n: number;
      selected: number;
      rate: Estimate;
      // Against the group with the highest rate; null for that group itself.
      ratio: Estimate | null;
      below_four_fifths: boolean;
    }[];
    // Groups that are too small to be shown.
    left_out: number;
  }[];
  unknown: number;
  about: string;
}

export interface Task {
  kind: 'interview' | 'card' | 'cards_missing' | 'decision' | 'contest';
  interview_id: Id;
  title: string;
  at: Time;
  // Whether it is time to remind: an hour after the interview, then once a day.
  remind: boolean;
  // Whom it waits for, where it is others.
  people: string[];
}

const enc = encodeURIComponent;

export const hiring = {
  kits: () => get<KitList>('/kits'),
  kit: (id: string, version?: number) =>
    get<WholeKit>(`/kits/${enc(id)}${version ? `?version=${version}` : ''}`),
  kitVersions: (id: string) =>
    get<Page<{ version: number; at: Time | null; by: string | null }>>(`/kits/${enc(id)}/versions`),
  kitChanges: (id: string, from: number, to: number) =>
    get<Page<KitChange>>(`/kits/${enc(id)}/changes?from=${from}&to=${to}`),
  kitFileUrl: (id: string, format: KitFormat) => `/api/v1/kits/${enc(id)}/file?format=${format}`,
  readKit: (format: KitFormat, text: string) => post<KitReading>('/kits/read', { format, text }),
  kitDraft: (id: string) => get<KitDraft>(`/kits/${enc(id)}/draft`),
  saveKitDraft: (id: string, kit: Partial<KitText>) =>
    put<KitDraft>(`/kits/${enc(id)}/draft`, { kit }),
  deleteKit: (id: string) => del(`/kits/${enc(id)}`),
  dropKitDraft: (id: string) => del(`/kits/${enc(id)}/draft`),
  // The first version, or the next one; the draft goes.
  publishNewKit: (kit: KitText) => post<WholeKit>('/kits', kit),
  publishKit: (kit: KitText) => put<WholeKit>(`/kits/${enc(kit.id)}`, kit),

  positions: (cursor?: string) =>
    get<Page<PositionLine>>(`/positions${cursor ? `?cursor=${enc(cursor)}` : ''}`),
  position: (id: Id) => get<Position>(`/positions/${enc(id)}`),
  addPosition: (text: PositionText) => post<Position>('/positions', text),
  savePosition: (id: Id, text: PositionText) => put<Position>(`/positions/${enc(id)}`, text),
  closePosition: (id: Id) => post<Position>(`/positions/${enc(id)}/close`),
  // Lines of `name,address`, with or without a heading; `wrong` says which were not taken.
  addCandidates: (id: Id, csv: string) =>
    post<{ added: number; known: number; wrong: { line: number; detail: string }[] }>(
      `/positions/${enc(id)}/candidates`,
      { csv },
    ),
  removeCandidate: (id: Id, person: Id) => del(`/positions/${enc(id)}/candidates/${enc(person)}`),
  // Whoever can interview: people with an account and a role that allows it.
  interviewers: () => get<Page<{ id: Id; display_name: string; role: string }>>('/interviewers'),
  schedule: (
    position: Id,
    body: AppointmentText & { candidate: Id; round: string; interviewers?: Id[] },
  ) => post<Appointment>(`/positions/${enc(position)}/interviews`, body),
  recordUrl: (position: Id, person: Id, format: 'json' | 'csv' | 'html') =>
    `/api/v1/positions/${enc(position)}/candidates/${enc(person)}/record?format=${format}`,

  appointment: (id: Id) => get<Appointment>(`/interviews/${enc(id)}/appointment`),
  // Without the emails: showing a guest's link is written to the audit log.
  appointmentFacts: (id: Id) =>
    get<Appointment>(`/interviews/${enc(id)}/appointment?letters=false`),
  reissueLink: (id: Id, person: Id) =>
    post<{ invite_url: string | null }>(`/interviews/${enc(id)}/members/${enc(person)}/link`, {}),
  move: (id: Id, text: AppointmentText) =>
    put<Appointment>(`/interviews/${enc(id)}/appointment`, text),
  cancel: (id: Id) => post<object>(`/interviews/${enc(id)}/cancel`),
  inviteUrl: (id: Id) => `/api/v1/interviews/${enc(id)}/invite.ics`,
  calendar: () => get<{ url: string | null }>('/me/calendar'),
  openCalendar: () => post<{ url: string }>('/me/calendar'),
  closeCalendar: () => del('/me/calendar'),

  guide: (id: Id) => get<Guide>(`/interviews/${enc(id)}/guide`),
  adjust: (id: Id, body: Adjustments) => put<Guide>(`/interviews/${enc(id)}/adjustments`, body),
  kept: (id: Id) =>
    allPages((cursor) => get<KeptWords>(atCursor(`/interviews/${enc(id)}/kept`, cursor))),
  // The words of one's own that are wrong, and what is wrong with them.
  contest: (id: Id, body: { seq: number; passage: string; text: string }) =>
    post<Contest>(`/interviews/${enc(id)}/contests`, body),
  contests: (id: Id) => get<Page<Contest>>(`/interviews/${enc(id)}/contests`),
  demographics: (id: Id) => get<DemographicForm>(`/interviews/${enc(id)}/demographics`),
  describe: (id: Id, answers: DemographicForm['answers']) =>
    put<DemographicForm>(`/interviews/${enc(id)}/demographics`, answers),

  interviewKit: (id: Id) => get<InterviewKit>(`/interviews/${enc(id)}/kit`),
  notes: (id: Id) =>
    get<Page<{ note_id: Id; at: Time; by: Id; text: string; question_id: Id | null }>>(
      `/interviews/${enc(id)}/notes`,
    ),
  ownCard: (id: Id) => get<OwnCard>(`/interviews/${enc(id)}/scorecards/me`),
  saveCard: (id: Id, patch: CardPatch) => put<OwnCard>(`/interviews/${enc(id)}/scorecards/me`, patch),
  submitCard: (id: Id) => post<OwnCard>(`/interviews/${enc(id)}/scorecards/me/submit`),
  declineCard: (id: Id, reason: string) =>
    post<OwnCard>(`/interviews/${enc(id)}/scorecards/me/decline`, { reason }),
  amendCard: (id: Id, body: { reason: string } & Omit<CardPatch, 'private_note'>) =>
    post<OwnCard>(`/interviews/${enc(id)}/scorecards/me/amendments`, body),
  cards: (id: Id) => get<Cards>(`/interviews/${enc(id)}/scorecards`),
  // Looking before everybody has rated: it is written down, and whoever did it rates no more.
  openCards: (id: Id, reason: string) =>
    post<Cards>(`/interviews/${enc(id)}/scorecards/open`, { reason }),
  analyses: (id: Id) => get<EngineView>(`/interviews/${enc(id)}/analyses`),
  decisions: (id: Id) => get<Decisions>(`/interviews/${enc(id)}/decision`),
  decide: (id: Id, body: { outcome: Outcome; reason: string; anyway?: string }) =>
    post<Decisions>(`/interviews/${enc(id)}/decision`, body),

  reliability: (filter: { kit_id?: string; from?: string; to?: string }) =>
    get<Reliability>(`/reliability?${new URLSearchParams(filter)}`),
  ownRating: () => get<OwnRating>('/me/rating'),
  fairness: (position?: Id) => get<Fairness>(`/fairness${position ? `?position_id=${enc(position)}` : ''}`),
  fairnessUrl: (position?: Id) =>
    `/api/v1/fairness?format=csv${position ? `&position_id=${enc(position)}` : ''}`,
  // They are read again every minute, so a very long list is not read to its end.
  tasks: () => allPages((cursor) => get<Page<Task>>(atCursor('/me/tasks', cursor)), 3),
};

export type { Evidence };
