// What an interviewer does in the room: start, ask, take notes and end. Create it while a
// component initialises.
import { untrack } from 'svelte';
import { saying } from '../../api/client.ts';
import { http } from '../../lib/api/http.ts';
import { hiring, type InterviewKit } from '../../api/hiring.ts';
import { api } from '../../api/routes.ts';
import type { Question } from '../../api/types.ts';
import { type Slot, tabStore } from '../../lib/storage.ts';
import { Notebook } from '../notebook/notebook.svelte.ts';
import { announce } from '../../parts/announce.svelte.ts';
import { Sheet } from '../../rating/card.svelte.ts';
import { inKit, partOf, standing, type Standing } from '../../rating/plan.ts';
import type { Room } from '../../room/room.svelte.ts';
import { guide as s } from '#messages';
import { Resource } from '../../ui/resource.svelte.ts';
import { Coverage } from './coverage.svelte.ts';
import type { Meeting } from './meeting.svelte.ts';
import { isAhead, startsHere } from './rules.ts';

// How long the end waits for the last words and notes. Notes can also be saved after it.
const LAST_WORDS_MS = 3_000;
// A press this soon after a colleague's question was meant for that same question.
const TOGETHER_MS = 1_000;

export class Interviewer {
  readonly notebook: Notebook;
  readonly sheet: Sheet;
  readonly kit: Resource<InterviewKit>;
  readonly coverage: Coverage;
  // The question that is typed and not asked yet.
  readonly ownQuestion: Slot<string>;
  // What the guide shows.
  page = $state<'question' | 'all' | 'wrap-up'>('question');
  // The open confirmation.
  confirming = $state<'start' | 'end' | null>(null);
  busy = $state(false);
  // Whether this page ended the interview.
  ending = $state(false);

  private readonly meeting: Meeting;
  private readonly room: Room;
  private colleagueAskedAt = 0;

  constructor(meeting: Meeting) {
    const { room } = meeting;
    this.meeting = meeting;
    this.room = room;
    this.notebook = new Notebook(room.id);
    this.sheet = new Sheet(room.id, meeting.me);
    this.kit = new Resource(() => hiring.interviewKit(room.id));
    this.coverage = new Coverage(room);
    this.ownQuestion = tabStore.slot(`greenroom.question.${room.id}.${meeting.me}`);
    if (room.view.state === 'live' && this.ownQuestion.read()) this.page = 'all';

    $effect(() => () => this.notebook.close());
    $effect(() => untrack(() => this.sheet.open()));
    $effect(() =>
      room.onFrame((frame) => {
        if (frame.type === 'notebook' || frame.type === 'welcome') void this.notebook.refresh();
        const isAsked = frame.type === 'event' && frame.kind === 'question.asked';
        if (isAsked && frame.by && frame.by !== meeting.me) this.colleagueAskedAt = Date.now();
      }),
    );
    $effect(() => {
      const kit = this.kit.value;
      if (kit) untrack(() => this.sheet.takeKit(kit));
    });
    $effect(() => {
      if (this.confirming === 'end') untrack(() => void this.coverage.refresh());
    });
    // Quotes go to the competency under discussion, until the reader chooses another.
    const competency = $derived(this.at.topic?.kit.competency);
    $effect(() => {
      if (competency) this.sheet.aim = competency;
    });
    const starts = $derived(
      meeting.call.phase === 'connected' &&
        meeting.details.value !== null &&
        !meeting.early &&
        startsHere(room.view, room.here, meeting.me),
    );
    $effect(() => {
      if (starts) untrack(() => void this.start());
    });
  }

  get at(): Standing {
    return standing(this.kit.value, this.room.view.questions);
  }

  // The texts that were asked or are being sent.
  get sent(): string[] {
    const { view, waiting } = this.room;
    const asked = view.questions.filter((one) => one.asked_seq !== null).map((one) => one.text);
    return [...asked, ...waiting.flatMap((frame) => (frame.type === 'ask' ? [frame.text] : []))];
  }

  // Whether a question seems covered, its competency, and the interviewers who assess it.
  readonly about = ({ question_id }: Question): string => {
    const kit = this.kit.value;
    const id = inKit(kit, question_id)?.competency;
    const mark = this.coverage.has(question_id) ? s.covered : '';
    if (!id) return mark;
    const { me, nameOf } = this.meeting;
    const people = partOf(kit, id).map((person) => (person === me ? s.yours : nameOf(person)));
    const name = kit?.kit?.competencies.find((one) => one.id === id)?.name;
    return [mark, name, people.join(', ')].filter(Boolean).join(' · ');
  };

  requestStart(): void {
    if (this.meeting.early) this.confirming = 'start';
    else void this.start();
  }

  async start(): Promise<void> {
    this.confirming = null;
    const problem = await this.request(() => api.begin(this.room.id), s.start.started);
    // A colleague may have been quicker.
    if (isAhead(this.room.view)) this.room.refusal = problem;
  }

  async undoStart(): Promise<void> {
    const path = { id: this.room.id };
    this.room.refusal = await this.request(
      () => http.delete('/interviews/{id}/start', { path }),
      s.start.undone,
    );
    this.page = 'question';
  }

  ask(text: string): void {
    this.room.refusal = this.room.ask(text);
  }

  // Asks the next planned question, or after the last one opens the wrap-up.
  next(): void {
    if (this.room.view.state !== 'live') return;
    if (Date.now() - this.colleagueAskedAt < TOGETHER_MS) return;
    const [next] = this.at.left;
    if (next && this.sent.includes(next.text)) return;
    this.page = next ? 'question' : 'wrap-up';
    if (next) this.ask(next.text);
  }

  async end(): Promise<void> {
    if (this.ending) return;
    this.ending = true;
    const saved = Promise.all([this.notebook.flush(), this.room.listening.stop()]);
    await Promise.race([saved, new Promise((done) => setTimeout(done, LAST_WORDS_MS))]);
    this.room.finish();
    this.confirming = null;
    this.ending = false;
  }

  // Returns the problem, or nothing on success.
  private async request(send: () => Promise<unknown>, done: string): Promise<string> {
    if (this.busy) return '';
    this.busy = true;
    const problem = await send().then(() => '', saying);
    if (problem === '') announce(done);
    this.busy = false;
    return problem;
  }
}
