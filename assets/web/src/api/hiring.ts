// What the pages of hiring need from the server: positions, kits, appointments, scorecards,
// decisions. The shapes first, the calls below.
import { http } from '../lib/api/http.ts';
import type { Precondition } from '../lib/api/versions.ts';
import type { Narrow, Schemas } from '../lib/api/schemas.ts';
import type { Evidence, Id } from './types.ts';

export type Competency = Schemas['Competency'];
export type Asks = Schemas['QuestionType'];
export type WholeQuestion = Schemas['KitQuestionDefinition'];
export type WholeKit = Schemas['KitResponse'];
// What is sent back to be published: without what the server adds.
export type KitText = Omit<Schemas['KitDefinition'], 'version'>;
export type ListedKit = Omit<WholeKit, 'questions'> & { outline: Schemas['KitOutline'] };
export type KitList = Required<Omit<Schemas['KitListResponse'], 'items'>> & { items: ListedKit[] };
// The server stores any object as a draft; this client saves only parts of a kit.
export type KitDraft = Omit<Schemas['KitDraftResponse'], 'kit'> & { kit: Partial<KitText> };
export type Wrong = NonNullable<Schemas['Problem']['errors']>[number];
export type KitChange = Schemas['KitChange'];
export type KitReading = Schemas['KitPreviewResponse'];
export type KitFormat = 'toml' | 'yaml' | 'csv';

export type Round = Schemas['Round'];
export type PositionLine = Schemas['PositionSummary'];
export type Position = Schemas['PositionResponse'];
export type Applicant = Schemas['PositionCandidate'];
export type AppointmentText = Required<
  Pick<Schemas['AppointmentBody'], 'starts_at' | 'minutes' | 'time_zone' | 'place'>
>;
export type Appointment = Schemas['AppointmentResponse'];
export type Letter = Schemas['InvitationEmail'];

export type Guide = Narrow<
  'CandidateGuideResponse',
  { organisation: string; adjustments: Adjustments }
>;
export type Adjustments = Narrow<'AdjustmentsResponse', { more_time: 0 | 25 | 50 | 100 }>;
export type KeptWords = Schemas['OwnTranscriptResponse'];
export type Contest = Schemas['ContestResponse'];
export type DemographicForm = Schemas['DemographicsFormResponse'];

export type Recommendation = Schemas['Recommendation'];
export type Outcome = Schemas['DecisionOutcome'];
export type Rating = Schemas['Rating'];
export type Amendment = Schemas['Amendment'];
export type Card = Schemas['ScorecardResponse'];
export type OwnCard = Schemas['OwnScorecardResponse'];
export type CardPatch = Schemas['CardPatch'];
export type Cards = Schemas['ScorecardListResponse'];
export type InterviewKit = Schemas['InterviewKitResponse'];
export type EngineView = Schemas['EvidenceListResponse'];
export type Decision = Schemas['DecisionResponse'];
export type Decisions = Schemas['DecisionListResponse'];

export type Estimate = Schemas['Estimate'];
export type Reliability = Schemas['ReliabilityResponse'];
export type Fairness = Schemas['FairnessResponse'];

const enc = encodeURIComponent;

export const hiring = {
  kits: () => http.get('/kits', { query: { outline: true } }) as Promise<KitList>,
  kit: (id: string, version?: number) =>
    http.get('/kits/{id}', { path: { id }, query: { version: version || null } }),
  kitVersions: (id: string) => http.get('/kits/{id}/versions', { path: { id } }),
  kitChanges: (id: string, from: number, to: number) =>
    http.get('/kits/{id}/changes', { path: { id }, query: { from, to } }),
  kitFileUrl: (id: string, format: KitFormat) => `/api/v1/kits/${enc(id)}/file?format=${format}`,
  deleteKit: (id: string) => http.delete('/kits/{id}', { path: { id } }),

  positions: (cursor?: string) => http.get('/positions', { query: { cursor } }),
  position: (id: Id) => http.get('/positions/{id}', { path: { id } }),
  addPosition: (body: Schemas['PositionBody']) => http.post('/positions', { body }),
  removeCandidate: (id: Id, person: Id) =>
    http.delete('/positions/{id}/candidates/{person}', { path: { id, person } }),
  // Whoever can interview: people with an account and a role that allows it.
  interviewers: () => http.get('/interviewers'),
  schedule: (
    id: Id,
    body: AppointmentText & { candidate: Id; round: string; interviewers?: Id[] },
  ) => http.post('/positions/{id}/interviews', { path: { id }, body }),
  recordUrl: (position: Id, person: Id, format: 'json' | 'csv' | 'html') =>
    `/api/v1/positions/${enc(position)}/candidates/${enc(person)}/record?format=${format}`,

  appointment: (id: Id) => http.get('/interviews/{id}/appointment', { path: { id } }),
  // Without the emails: showing a guest's link is written to the audit log.
  appointmentFacts: (id: Id) =>
    http.get('/interviews/{id}/appointment', { path: { id }, query: { letters: false } }),
  reissueLink: (id: Id, person: Id) =>
    http.post('/interviews/{id}/members/{person}/link', { path: { id, person } }),
  inviteUrl: (id: Id) => `/api/v1/interviews/${enc(id)}/invite.ics`,
  calendar: () => http.get('/me/calendar'),
  openCalendar: () => http.post('/me/calendar'),
  closeCalendar: () => http.delete('/me/calendar'),

  contests: (id: Id) => http.get('/interviews/{id}/contests', { path: { id } }),

  interviewKit: (id: Id) => http.get('/interviews/{id}/kit', { path: { id } }),
  ownCard: (id: Id) => http.get('/interviews/{id}/scorecards/me', { path: { id } }),
  saveCard: (id: Id, body: CardPatch, headers: Precondition) =>
    http.put('/interviews/{id}/scorecards/me', { path: { id }, body, headers }),
  submitCard: (id: Id, headers: Precondition) =>
    http.post('/interviews/{id}/scorecards/me/submit', { path: { id }, headers }),
  declineCard: (id: Id, reason: string) =>
    http.post('/interviews/{id}/scorecards/me/decline', { path: { id }, body: { reason } }),
  amendCard: (id: Id, body: { reason: string } & Omit<CardPatch, 'private_note'>) =>
    http.post('/interviews/{id}/scorecards/me/amendments', { path: { id }, body }),
  cards: (id: Id) => http.get('/interviews/{id}/scorecards', { path: { id } }),
  // Looking before everybody has rated: it is written down, and whoever did it rates no more.
  openCards: (id: Id, reason: string) =>
    http.post('/interviews/{id}/scorecards/open', { path: { id }, body: { reason } }),
  analyses: (id: Id) => http.get('/interviews/{id}/analyses', { path: { id } }),
  decisions: (id: Id) => http.get('/interviews/{id}/decision', { path: { id } }),
  decide: (id: Id, body: { outcome: Outcome; reason: string; anyway?: string; expected_decisions: number; expected_active?: boolean }) =>
    http.post('/interviews/{id}/decision', { path: { id }, body }),

  reliability: (query: { kit_id?: string; from?: string; to?: string; latest?: number }) =>
    http.get('/reliability', { query }),
  ownRating: (latest: number) => http.get('/me/rating', { query: { latest } }),
  fairness: (position_id?: Id) => http.get('/fairness', { query: { position_id } }),
  fairnessUrl: (position?: Id) =>
    `/api/v1/fairness?format=csv${position ? `&position_id=${enc(position)}` : ''}`,
};

export type { Evidence };
