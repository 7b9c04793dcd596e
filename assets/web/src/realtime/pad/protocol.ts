// The code pad's frames and responses. Offsets count UTF-16 units.

/** The start and end of a range, and the text that replaces it. */
export type Change = [from: number, to: number, text: string];

export interface Pad {
  text: string;
  version: number;
  language: string;
  question_id: string | null;
}

export type Code = Pick<Pad, 'text' | 'language'>;

export interface OtherVersion extends Code {
  reason: 'replaced' | 'rewritten' | 'unmerged' | 'late';
  at: string;
  by: string;
}

/** One question's last code. */
export interface QuestionCode extends Pad {
  started_at: string;
  updated_at: string;
  /** The runs of this very code. */
  run_seqs: number[];
  other_versions: OtherVersion[];
  versions_omitted: number;
}

export interface PadHistory {
  version: number;
  items: QuestionCode[];
  /** By question, the `seq` of the newest asked question when the pad last left it. */
  left_after: Record<string, number>;
}

/** Typed changes that no version of the pad has, and the text that they give. */
export interface Unsaved {
  base_version: number;
  changes: Change[];
  text: string;
}

/** What an edit changes. */
export interface EditContent {
  changes: Change[];
  language?: string;
  question_id?: string;
}

export interface EditFrame extends EditContent {
  type: 'edit';
  id: string;
  base_version: number;
}

/** An edit that the server has applied. */
export interface Edit extends EditContent {
  version: number;
  id: string;
  by: string;
  at: string;
}

export interface Selection {
  anchor: number;
  head: number;
}

export type PadFrame =
  | { type: 'welcome' }
  | { type: 'presence' }
  | { type: 'ack'; id: string }
  | { type: 'refused'; id?: string; code: string; retry_after_ms?: number }
  | { type: 'pad_version'; version: number }
  | ({ type: 'pad_edit' } & Edit)
  | ({ type: 'cursor'; by: string; version: number } & Selection);

export interface Template {
  starter: string;
  tests?: string;
  solution?: string;
}

/** A question's code, by language. */
export type Task = Readonly<Record<string, Template>>;

/** The server's limit for the text, in UTF-8. */
export const PAD_BYTES_MAX = 65_536;

/** Pasted text, and kits that were saved on Windows, end their lines with carriage returns. */
export function withLineFeeds(text: string): string {
  return text.replace(/\r\n?/g, '\n');
}
