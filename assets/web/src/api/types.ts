// Short names for the API's generated types, and the WebSocket frames, which the OpenAPI document
// does not describe.
import type { Narrow, Schemas } from '../lib/api/schemas.ts';

export type Id = Schemas['Id'];
export type Time = Schemas['Timestamp'];
export type Role = Schemas['Role'];
export const ROLES: readonly Role[] = [
  'candidate',
  'interviewer',
  'manager',
  'observer',
  'admin',
  'service',
];

export interface Page<T> {
  items: T[];
  next: string | null;
}

// The fixed names of the engine, in the order in which people read them.
export const SIGNALS = [
  'structure',
  'ownership',
  'quantified_evidence',
  'specificity',
  'trade_off',
  'causal',
  'relevance',
  'filler_rate',
  'words_per_minute',
  'pause_share',
  'length_words',
] as const;
export type SignalName = (typeof SIGNALS)[number];

// The client also makes up a problem when a request gets no response.
export type Problem = Pick<Schemas['Problem'], 'status' | 'detail' | 'code'> & Partial<Schemas['Problem']>;
export type Refusal = Omit<Problem, 'status'>;
export type FieldProblem = NonNullable<Problem['errors']>[number];

// Accounts
export type Me = Schemas['MeResponse'];
export type Login = Schemas['SessionResponse'];
export type NewFactor = Schemas['TotpSetupResponse'];
export type Invitation = Narrow<'InviteResponse', { organisation: string }>;
export type Person = Schemas['PersonResponse'];
export type InviteLink = Required<Pick<Person, 'invite_url' | 'invite_expires_at'>>;
export type ApiToken = Schemas['ApiTokenResponse'];
export type Erased = Partial<Schemas['ErasureReceiptResponse'] & Schemas['AccountErasureResponse']> &
  Pick<Schemas['AccountErasureResponse'], 'receipt_id' | 'erased_at' | 'counts'>;

// Interviews
export type Kit = Schemas['KitResponse'];
export type KitQuestion = Schemas['KitQuestionDefinition'];
export type InterviewState = Schemas['InterviewState'];
export type InterviewSummary = Schemas['InterviewSummary'];
export type Interview = Omit<Schemas['Interview'], 'questions'> & { questions: Question[] };
// The client adds `because` from the event that asked the question.
export type Question = Schemas['InterviewQuestion'] & { because?: Because | undefined };
export type Because = Schemas['QuestionReason'];
export type NextQuestion = Narrow<'NextQuestionResponse', { text: string; because: Because }>;
export type RoomEvent = Schemas['RoomEvent'];
export type TimedWord = Schemas['TimedWord'];
export type Spoken = Schemas['SpeechSpan'];
export type SpeechState = Schemas['SpeechStatusResponse'];
export type Ticket = Schemas['TicketResponse'];
export type Note = Schemas['NoteResponse'];
export type Consent = Schemas['ConsentResponse'];
export type Concerns = Schemas['QuestionCheckResponse'];
export type InterviewerSide = Schemas['InterviewerStatsResponse'];

// Analyses and reports
export type Analysis = Schemas['Analysis'];
export type Evidence = Schemas['Evidence'];
export type Signal = Schemas['Signal'];
export type Star = Schemas['StarPart'];
export type Sentence = Schemas['Sentence'];
export type Quote = Schemas['ConflictQuote'];
// A conflict in a report also names its answers.
export type Conflict = Schemas['Conflict'] & Partial<Schemas['ReportConflict']>;
export type Hint = Schemas['Hint'];
export type Point = Schemas['RubricPoint'];
export type Content = Schemas['ContentCheck'];
export type Calibration = Schemas['CalibrationId'];
export type Reading = Schemas['AnswerReview'];
export type Report = Narrow<
  'Report',
  { coverage?: Covered[]; delivery: Schemas['SpeechDelivery'] & Record<string, number | null> }
>;
export type ReportAnswer = Schemas['ReportAnswer'];
export type Finding = Schemas['Finding'];
export type Covered = Narrow<'CoverageItem', { of: 'kit' | 'job'; weight?: 'must' | 'nice' }>;

// Practice
export type PracticeContext = Narrow<'PracticeContext', { assist_intensity: 1 | 2 | 3 }>;
export type Profile = Schemas['ProfileResponse'];
type CareerStage = Required<Narrow<'StageBody', { kind: Schemas['CareerStageKind'] }>>;
export type Career = Required<Narrow<'CareerBody', { stages: CareerStage[] }>>;
export type LedgerEntry = Schemas['Inconsistency'];

// Administration
export type ServerNotice = Schemas['NoticeResponse'];
export type RetentionKind = Schemas['RetentionKind'];
export type Retention = Schemas['RetentionResponse'];
export type Hold = Schemas['LegalHoldResponse'];
export type AuditRow = Schemas['AuditEntryResponse'];
export type CalibrationRow = Schemas['CalibrationSummary'];
export type Calibrations = Schemas['CalibrationListResponse'];
export type WholeCalibration = Schemas['CalibrationResponse'];
export type Drift = Schemas['CalibrationDrift'];
type Certificate = Narrow<'CertificateStatus', { by: 'file' | 'local_authority' | 'acme' | null }>;
export type Overview = Narrow<'OverviewResponse', { certificate: Certificate }>;
export type Warning = Schemas['SystemWarning'];
export type ClusterNode = Schemas['ClusterNode'];
export type RouteFigures = Schemas['RouteMetrics'];
export type Minute = Schemas['MetricsSample'];
export type Backup = Schemas['BackupResponse'];
export type JoinToken = Schemas['JoinTokenResponse'];
export type Unowned = Narrow<'UnownedRecord', { kind: 'context' | 'session' }>;

export type Meters = Record<string, number | null>;

// Advice on an answer that is still being written.
export interface LiveHint {
  question_id?: Id;
  code: string;
  rule: string;
  text: string;
  severity: 'low' | 'medium' | 'high';
  priority: number;
  from?: number;
  to?: number;
}

export type ByeCode =
  | 'draining'
  | 'leader_changed'
  | 'slow_reader'
  | 'too_many_sockets'
  | 'ticket_invalid'
  | 'removed'
  | 'session_ended'
  | 'room_finished';

// A person who has the room open. An absent flag is false.
export interface Present {
  person_id: Id;
  part: string;
  in_call?: boolean;
  transcribing?: boolean;
  speech_problem?: SpeechProblem;
}

// Why a person's speech is not being stored.
export type SpeechProblem =
  | { code: 'other_language'; heard: string }
  | { code: 'unsupported_language' | 'unclear' | 'no_sound' | 'delayed' | 'failing' | 'full' }
  | { code: 'no_model' };

export type ServerFrame =
  | {
      type: 'welcome';
      connection_id: string;
      you: { person_id: Id; part: string };
      interview: Interview;
      seq: number;
      epoch: number;
      missed: boolean;
    }
  | ({ type: 'event' } & RoomEvent)
  | { type: 'ack'; id: string; seq?: number | null; question_id?: Id; answer_id?: Id; note_id?: Id }
  | ({ type: 'refused'; id?: string } & Refusal)
  | { type: 'meters'; question_id?: Id; signals: Meters }
  | ({ type: 'hint' } & LiveHint)
  | { type: 'pong'; at: unknown }
  | { type: 'bye'; code: ByeCode; detail: string; retry_after_ms?: number }
  | ({ type: 'note'; question_id?: Id } & Omit<Note, 'question_id'>)
  | { type: 'presence'; people: Present[] }
  | { type: 'notebook' }
  | { type: 'partial'; by: Id; text: string; question_id?: Id }
  | { type: 'signal' }
  // To whoever speaks. `final`: the text is durable, and so is no sound needed up to `to_s`.
  | {
      type: 'heard';
      id: string;
      question_id?: Id;
      text: string;
      from_s: number;
      to_s: number;
      final: boolean;
      words?: TimedWord[];
    }
  | { type: 'hearing'; id: string; behind_s: number; trouble?: string; advice?: string }
  | { type: 'hushed'; id: string; to_s: number };

// Frames that want an acknowledgement: they are kept until it comes and sent again with the same
// id.
export type DurableFrame =
  | { type: 'start' | 'finish'; id: string }
  | { type: 'skip'; id: string; question_id: Id }
  | { type: 'ask' | 'chat'; id: string; text: string }
  | { type: 'note'; id: string; text: string; question_id?: Id }
  | { type: 'correct'; id: string; seq: number; text: string }
  | {
      type: 'answer';
      id: string;
      question_id: Id;
      text: string;
      words?: TimedWord[];
      duration_s?: number;
    };
