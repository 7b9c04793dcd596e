// One person's part in a live interview: its details, whether they have joined, and their call.
// Create it while a component initialises, because it runs effects.
import { untrack } from 'svelte';
import { tabStore } from '../../lib/storage.ts';
import type { Guide } from '../../api/hiring.ts';
import { api } from '../../api/routes.ts';
import { transcriptionApi, type TranscriptionSetup } from '../../realtime/api/transcription.ts';
import type { Id, Interview, SpeechProblem } from '../../api/types.ts';
import { visitApi } from '../api/visit.ts';
import { callApi } from '../../realtime/call/api.ts';
import { Call } from '../../realtime/call/call.svelte.ts';
import { unsupported } from '../../realtime/call/problems.ts';
import { together } from '../../parts/consent.ts';
import type { Room } from '../../room/room.svelte.ts';
import { live as s } from '#messages';
import { Resource } from '../../ui/resource.svelte.ts';
import { meetingLink } from '../visit/place.ts';
import { ConsentState } from './consent.svelte.ts';
import { useDevices, useTranscription } from './media.svelte.ts';
import { type Mode, type Preferences, readPreferences, savePreferences } from './preferences.ts';
import { inCall, isAhead, isEarly, type Venue, venueOf } from './rules.ts';

type Member = Interview['members'][number];

// Consent, adjustments, the language and the appointment are not room events, so they are polled.
const POLL_MS = 5_000;
const DETAILS_EVERY = 3;

export class Meeting {
  readonly room: Room;
  readonly call: Call;
  readonly consent: ConsentState;
  readonly details: Resource<Guide>;
  readonly transcription: Resource<TranscriptionSetup>;
  readonly me: Id;
  readonly preferences: Preferences;
  now = $state(Date.now());
  // Why the person is back in the lobby.
  message = $state('');
  // Whether the lobby shows the camera. Null until the person or the time has decided.
  previewing = $state<boolean | null>(null);
  // The person chose the built-in call although the interview has another venue.
  prefersCall = $state(false);
  choosingLanguage = $state(false);

  private serverHasCalls = $state<boolean | null>(null);
  private fetchedMembers = $state.raw<Member[] | null>(null);
  // The last request for the members failed, so the next poll repeats it.
  private membersStale = false;
  // A candidate connects once an interviewer is there, and stays if that interviewer drops out.
  private admitted = $state(false);

  constructor(room: Room) {
    this.room = room;
    this.me = room.view.me;
    const key = `greenroom.room.${room.id}.${this.me}`;
    this.preferences = $state(readPreferences(tabStore, key, Date.now()));
    this.consent = new ConsentState(room.id);
    this.details = new Resource(() => visitApi.guide(room.id));
    this.transcription = new Resource(() => transcriptionApi.show(room.id));
    this.call = new Call(room.id, room.listening, (why) => {
      if (!this.over) this.leave(why);
    });
    room.listening.mute(this.preferences.muted || (room.view.watches && !this.joined));

    const isFinished = $derived(room.view.state === 'finished');
    let hasEnded = false;
    // If the interview is reopened, a camera must not go live without a click.
    const save = (): void => {
      if (isFinished) hasEnded = true;
      const mode = hasEnded ? 'lobby' : this.mode;
      savePreferences(tabStore, key, { ...this.preferences, mode }, Date.now());
    };
    $effect(() => {
      this.preferences.muted = room.listening.muted;
      save();
    });
    $effect(() => {
      window.addEventListener('pagehide', save);
      return () => {
        window.removeEventListener('pagehide', save);
        save();
      };
    });
    this.keepDetailsFresh();
    this.keepCallJoined();
    useDevices(this);
    useTranscription(this);
  }

  get mode(): Mode {
    return this.preferences.mode;
  }

  get over(): boolean {
    const { view, link } = this.room;
    return view.state === 'finished' || view.state === 'cancelled' || link.state === 'ended';
  }

  get isCandidate(): boolean {
    return !this.room.view.asks && !this.room.view.watches;
  }

  // A candidate has selected Join, and no interviewer is in the call yet.
  get waiting(): boolean {
    return this.mode === 'call' && this.isCandidate && !this.admitted;
  }

  get joined(): boolean {
    return this.mode !== 'lobby' && !this.waiting;
  }

  // Whether enough is known to offer the right way in.
  get ready(): boolean {
    return this.details.settled && this.serverHasCalls !== null;
  }

  // Why there is no built-in call here; empty if there is one.
  get noCall(): string {
    return this.serverHasCalls === false ? s.join.callsOff : unsupported();
  }

  get place(): string | null {
    return this.details.value?.place ?? null;
  }

  get link(): string | null {
    return this.place && !this.isOffline ? meetingLink(this.place) : null;
  }

  // By phone or on site, so the candidate has nothing to join.
  get isOffline(): boolean {
    return !this.prefersCall && (this.details.value?.format ?? 'video') !== 'video';
  }

  get venue(): Venue {
    if (this.isOffline) return 'site';
    return venueOf(this.prefersCall ? null : this.place, this.noCall === '');
  }

  get early(): boolean {
    return isAhead(this.room.view) && isEarly(this.details.value?.starts_at ?? null, this.now);
  }

  get members(): Member[] {
    return this.fetchedMembers ?? this.room.view.members;
  }

  get candidates(): Member[] {
    return this.members.filter(({ part }) => part === 'candidate');
  }

  // The reader's own consent, or for staff that of all candidates. Null while one is missing.
  get agreed(): boolean | null {
    const { consent } = this;
    // A withdrawal counts before the server has confirmed it.
    if (this.isCandidate) return consent.pending === false ? false : consent.of(this.me);
    return together(this.candidates.map((one) => consent.of(one.person_id)));
  }

  // On site, an interviewer's microphone would also pick up the candidate, and names nobody.
  get transcribes(): boolean {
    return this.preferences.transcribe ?? (this.isCandidate || this.venue !== 'site');
  }

  get unread(): number {
    const { readSeq } = this.preferences;
    return this.room.view.messages.filter(({ seq, by }) => seq > readSeq && by !== this.me).length;
  }

  readonly nameOf = (person: Id | null): string =>
    [...this.members, ...this.room.view.members].find((one) => one.person_id === person)
      ?.display_name ?? s.unknown;

  // The names of the others who have the room open and pass the test.
  others(test: (one: NonNullable<Room['here']>[number]) => boolean | undefined): string[] {
    const found = (this.room.here ?? []).filter((one) => one.person_id !== this.me && test(one));
    return found.map((one) => this.nameOf(one.person_id));
  }

  // Whether the server is storing a person's speech now.
  isTranscribed(person: Id): boolean {
    const { link, here } = this.room;
    const isOn = here?.some((one) => one.person_id === person && one.transcribing) ?? false;
    return isOn && link.state === 'open' && !this.speechProblemOf(person);
  }

  speechProblemOf(person: Id): SpeechProblem | undefined {
    const code = this.transcription.value?.problem;
    return code
      ? { code }
      : this.room.here?.find((one) => one.person_id === person)?.speech_problem;
  }

  join(mode: 'call' | 'page'): void {
    const { consent } = this;
    // The box was shown and left empty.
    if (consent.value?.asked && (consent.pending ?? consent.of(this.me)) === null) {
      void consent.answer(false);
    }
    this.message = '';
    this.preferences.mode = mode;
  }

  leave(why = s.lobby.left): void {
    this.preferences.mode = 'lobby';
    this.previewing = false;
    this.admitted = false;
    this.message = why;
  }

  private keepCallJoined(): void {
    const { room, call } = this;
    $effect.pre(() => {
      const isHosted = room.view.state === 'live' || inCall(room.here, 'interviewer').length > 0;
      if (this.mode === 'call' && isHosted) this.admitted = true;
    });
    const wanted = $derived(this.mode === 'call' && this.joined && !this.over);
    $effect(() => {
      if (!wanted) return;
      const join = (): void => call.join();
      const leave = (): void => call.leave();
      untrack(join);
      // A browser may keep a page that was left, and show it again on Back.
      window.addEventListener('pagehide', leave);
      window.addEventListener('pageshow', join);
      return () => {
        window.removeEventListener('pagehide', leave);
        window.removeEventListener('pageshow', join);
        leave();
      };
    });
  }

  private keepDetailsFresh(): void {
    const { room } = this;
    const online = $derived(room.link.state === 'open' && !this.over);
    $effect(() => {
      if (!online) return;
      untrack(() => void this.readCalls());
      let polls = 0;
      const timer = setInterval(() => {
        this.now = Date.now();
        polls += 1;
        if (room.view.asks || !this.consent.value) void this.consent.refresh();
        if (this.membersStale) void this.readMembers();
        const isStale = isAhead(room.view) || !this.details.value;
        if (isStale && polls % DETAILS_EVERY === 0) void this.details.load();
        if (polls % DETAILS_EVERY === 0) void this.transcription.load();
      }, POLL_MS);
      return () => clearInterval(timer);
    });
    // A candidate's answer usually comes with a change of presence.
    $effect(() => {
      void room.here;
      if (online) untrack(() => void this.consent.refresh());
    });
    // The room knows only the members that it had when this page connected.
    $effect(() => {
      const known = untrack(() => this.members).map((one) => one.person_id);
      if (!room.here?.some((one) => !known.includes(one.person_id))) return;
      untrack(() => void this.readMembers());
    });
    $effect(() =>
      room.onFrame((frame) => {
        if (frame.type === 'welcome') this.fetchedMembers = null;
        if (frame.type !== 'event' || !room.fresh) return;
        if (frame.kind.startsWith('member.')) void this.readMembers();
        if (frame.kind === 'interview.started') void this.details.load();
      }),
    );
  }

  private async readCalls(): Promise<void> {
    const found = await callApi.show(this.room.id).catch(() => null);
    // If the request failed, joining reports its own error.
    this.serverHasCalls = found?.available ?? this.serverHasCalls ?? true;
  }

  private async readMembers(): Promise<void> {
    const found = await api.interview(this.room.id).catch(() => null);
    this.membersStale = found === null;
    if (found) this.fetchedMembers = found.members;
  }
}
