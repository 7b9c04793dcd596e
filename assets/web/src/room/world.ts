// What the room's connection needs from outside and whom it tells. In a page all of it is real; in tests
// it is held by hand.
import type {
  DurableFrame,
  Id,
  LiveHint,
  Meters,
  Note,
  Present,
  RoomEvent,
  ServerFrame,
  Ticket,
  Refusal,
} from '../api/types.ts';
import type { Pcm } from '../speech/kept.ts';
import type { RoomView } from './fold.ts';

export type EndReason = 'finished' | 'removed' | 'session_ended' | 'not_found';

export type Link =
  // `why`: what the server says of sockets that never open.
  | { state: 'connecting'; again: boolean; why?: string }
  | { state: 'open' }
  | { state: 'waiting'; until: number; again: boolean; why?: string }
  | { state: 'ended'; why: EndReason; detail: string };

export interface Socket {
  send(data: string | Pcm): void;
  // Bytes that have not left this device yet.
  waiting(): number;
  close(): void;
  onopen: (() => void) | null;
  onmessage: ((text: string) => void) | null;
  onclose: ((code: number, reason: string) => void) | null;
}

export interface World {
  ticket(): Promise<Ticket>;
  events(after: number): Promise<{ items: RoomEvent[]; next: unknown }>;
  socket(path: string): Socket;
  // A browser does not say why a socket did not open; empty if the server does not know either.
  whyNot(path: string): Promise<string>;
  now(): number;
  random(): number;
  later(ms: number, act: () => void): () => void;
}

export interface Listeners {
  link(link: Link): void;
  // `fresh`: what is shown is news, not the replay after a hello.
  view(view: RoomView, fresh: boolean): void;
  meters(question: Id | null, signals: Meters): void;
  hint(hint: LiveHint): void;
  refused(frame: DurableFrame | null, code: string, refusal: Refusal): void;
  // An interviewer's notes: one's own when it is kept, those of others as they come.
  kept?(frame: DurableFrame, note_id: Id): void;
  note?(note: Note): void;
  // Who is in the room now.
  here?(people: readonly Present[]): void;
  // Every frame from the server, after the connection has handled it.
  frame?(frame: ServerFrame): void;
  // What somebody else is saying or writing; it may still change.
  partial?(by: Id, text: string): void;
  resumed(missed: number): void;
}

// Whoever speaks into the room: told when the way is open and when it is gone, and asked first whether a
// frame is for them.
export interface Speaker {
  opened(): void;
  lost(): void;
  // It will not open again.
  ended(): void;
  take(frame: ServerFrame): boolean;
}

// What a speaker needs of the connection. Nothing here is queued: whoever speaks keeps what they said and
// says it again after `opened`.
export interface SpeechLine {
  attend(speaker: Speaker): void;
  listen(id: string, question_id: Id | null, from_s: number, isNewMicrophone: boolean): void;
  // False when it cannot leave now.
  sound(pcm: Pcm): boolean;
  hush(id: string): void;
}
