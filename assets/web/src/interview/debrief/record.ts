// Loads what an interview left: its transcript, notes, ticks and chat, and whether it has code.
import { http } from '../../lib/api/http.ts';
import { hiring, type InterviewKit } from '../../api/hiring.ts';
import { api } from '../../api/routes.ts';
import type { Id, Interview, Note } from '../../api/types.ts';
import { type Entry, notebookApi } from '../notebook/api.ts';
import { readHistory } from '../rating/history.ts';
import type { Line, Message } from '../../room/fold.ts';
import { readNotes } from '../../realtime/room/notes.ts';
import { rating } from '#messages';
import { allowed } from '../../debrief/allowed.ts';

export interface InterviewRecord {
  interview: Interview;
  kit: InterviewKit | null;
  lines: readonly Line[];
  messages: readonly Message[];
  // Notes sent with the `note` frame. Null while they are hidden from the reader.
  notes: readonly Note[] | null;
  // The notebook entries that the reader may see.
  entries: readonly Entry[];
  hasCode: boolean;
}

export interface Named {
  person_id: Id;
  display_name: string;
}

export async function readRecord(id: Id): Promise<InterviewRecord> {
  const [interview, kit, { lines, messages }, notes, entries, hasCode] = await Promise.all([
    api.interview(id),
    allowed(hiring.interviewKit(id)),
    readHistory(id),
    allowed(readNotes(id)),
    allowed(notebookApi.read(id)),
    readHasCode(id),
  ]);
  const read = { notes: notes?.items ?? null, entries: entries ?? [] };
  return { interview, kit, lines, messages, hasCode, ...read };
}

export async function readHasCode(id: Id): Promise<boolean> {
  const questions = http.get('/interviews/{id}/pad/questions', { path: { id } });
  return Boolean((await allowed(questions))?.items.length);
}

export function nameIn(people: readonly Named[], person: Id | null): string {
  return people.find((one) => one.person_id === person)?.display_name ?? rating.colleague;
}
