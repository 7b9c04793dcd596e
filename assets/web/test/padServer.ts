// A simulated server and network for the code pad. It follows src/store/apply/interviews/pad.rs and
// src/room/edit_queue.rs. tests/browser/pad-network.mjs runs the same client against real nodes.
import assert from 'node:assert/strict';
import { byteLength, toText } from '../src/realtime/pad/changes.ts';
import { PAD_BYTES_MAX, type Edit, type EditFrame } from '../src/realtime/pad/protocol.ts';
import type { Pad, PadFrame, Unsaved } from '../src/realtime/pad/protocol.ts';
import { PadSync, type Draft } from '../src/realtime/pad/sync.ts';
import { FakeWorld } from './world.ts';

const HOLD_MS = 2000;
const FRAME_BYTES_MAX = 65_536;
const CHANGES_MAX = 1000;
const PAGE_LENGTH = 20;

export class SimulatedServer {
  readonly clock = new FakeWorld();
  readonly log: Edit[] = [];
  readonly members: Member[] = [];
  pad: Pad = { text: '', version: 0, language: 'python', question_id: null };
  isUp = true;
  /** The code with which every new edit is refused. */
  refusal = '';
  private waiting: [Member, EditFrame][] = [];
  private retrying: Member[] = [];
  private cancelHold: (() => void) | null = null;
  private ids = 0;

  join(oneWayMs = 10): Member {
    const member = new Member(this, oneWayMs);
    this.members.push(member);
    member.reload(null);
    return member;
  }

  freshId(): string {
    return `edit-${(this.ids += 1)}`;
  }

  /** Loses all but the log. With `keepsSockets`, followers move the sockets to the next leader. */
  kill(electionMs: number, keepsSockets: boolean): void {
    this.isUp = false;
    this.waiting = [];
    this.retrying = [];
    for (const member of this.members) member.cut(electionMs + 1, keepsSockets);
    this.clock.later(electionMs, () => (this.isUp = true));
  }

  receive(from: Member, frame: EditFrame): void {
    assert.ok(byteLength(JSON.stringify(frame)) <= FRAME_BYTES_MAX, 'the frame is too large');
    assert.ok(frame.changes.length <= CHANGES_MAX, 'the frame has too many changes');
    this.waiting.push([from, frame]);
    this.propose();
  }

  private propose(): void {
    const [first] = this.retrying;
    const index = this.waiting.findIndex(([from]) => !first || from === first);
    const [next] = index < 0 ? [] : this.waiting.splice(index, 1);
    if (!next) {
      if (first) this.cancelHold ??= this.clock.later(HOLD_MS, () => this.release(first));
      return;
    }
    const [from, frame] = next;
    const code = this.apply(from, frame);
    from.deliver(code ? { type: 'refused', id: frame.id, code } : { type: 'ack', id: frame.id });
    if (code !== 'conflict.state') return this.release(from);
    if (!this.retrying.includes(from)) this.retrying.push(from);
    this.propose();
  }

  private release(member: Member): void {
    this.cancelHold?.();
    this.cancelHold = null;
    this.retrying = this.retrying.filter((other) => other !== member);
    this.propose();
  }

  /** Returns the code of the refusal, if any. */
  private apply(from: Member, { type: _, base_version, ...content }: EditFrame): string {
    if (this.log[base_version]?.id === content.id) return '';
    if (this.refusal) return this.refusal;
    if (base_version !== this.pad.version) return 'conflict.state';
    let { text } = this.pad;
    let limit = text.length;
    for (const [start, end, inserted] of content.changes.toReversed()) {
      assert.ok(start <= end && end <= limit, 'the changes overlap or leave the text');
      const parts = [text.slice(0, start), inserted, text.slice(end)];
      assert.doesNotMatch(parts.join(' '), /\p{Surrogate}/u, 'a character is split');
      text = parts.join('');
      limit = start;
    }
    if (byteLength(text) > PAD_BYTES_MAX) return 'input.too_large';
    const { language = this.pad.language, question_id = this.pad.question_id } = content;
    this.pad = { text, language, question_id, version: base_version + 1 };
    const [by, at] = [String(this.members.indexOf(from)), new Date(this.clock.now()).toISOString()];
    const edit = { ...content, version: this.pad.version, by, at };
    this.log.push(edit);
    for (const member of this.members) member.deliver({ type: 'pad_edit', ...edit });
    return '';
  }
}

export class Member {
  sync!: PadSync;
  /** What an editor shows, built only from its own typing and the reported changes. */
  shown = toText('');
  /** Decides whether a frame or response from the server is lost. */
  loses: (frame: PadFrame | null) => boolean = () => false;
  readonly sent: EditFrame[] = [];
  readonly setAside: Unsaved[] = [];
  readonly acknowledged = new Set<string>();
  private readonly server: SimulatedServer;
  private readonly oneWayMs: number;
  private isOnline = true;
  /** Frames that are under way on an earlier connection are lost. */
  private connection = 0;

  constructor(server: SimulatedServer, oneWayMs: number) {
    this.server = server;
    this.oneWayMs = oneWayMs;
  }

  /** Opens the page again, with what the browser has stored. */
  reload(draft: Draft | null = this.sync.draft): void {
    const { server } = this;
    const sync: PadSync = new PadSync(
      {
        send: (frame) => this.sync === sync && this.send(frame),
        edits: (after) => this.fetch(after),
        later: (ms, act) => server.clock.later(ms, act),
        freshId: () => server.freshId(),
        received: (changes) => {
          if (this.sync === sync) this.shown = changes.apply(this.shown);
        },
        changed() {},
        setAside: (unsaved) => this.setAside.push(unsaved),
      },
      server.pad,
      JSON.parse(JSON.stringify(draft)) as Draft | null,
    );
    const edit = sync.edit.bind(sync);
    sync.edit = (changes) => {
      this.shown = changes.apply(this.shown);
      edit(changes);
    };
    this.sync = sync;
    this.shown = sync.doc;
    this.connection += 1;
    this.isOnline = true;
    sync.resume();
  }

  /** Breaks the connection for a while. If `unnoticed`, the client's own socket stays open. */
  cut(ms: number, unnoticed = false): void {
    const connection = (this.connection += 1);
    this.isOnline &&= unnoticed;
    this.server.clock.later(ms, () => {
      if (this.connection !== connection) return;
      if (!this.server.isUp) return this.cut(500, unnoticed);
      if (!this.isOnline) {
        this.isOnline = true;
        this.sync.receive({ type: 'welcome' });
      }
      this.deliver({ type: 'pad_version', version: this.server.pad.version });
    });
  }

  deliver(frame: PadFrame): void {
    if (!this.isOnline || this.loses(frame)) return;
    this.travel(() => {
      if (frame.type === 'ack') this.acknowledged.add(frame.id);
      this.sync.receive(frame);
    });
  }

  private send(frame: EditFrame): boolean {
    if (!this.isOnline) return false;
    this.sent.push(frame);
    this.travel(() => this.server.isUp && this.server.receive(this, frame));
    return true;
  }

  private travel(arrive: () => void): void {
    const { connection } = this;
    this.server.clock.later(this.oneWayMs, () => this.connection === connection && arrive());
  }

  private async fetch(after: number): Promise<Edit[]> {
    const hop = () => new Promise<void>((done) => this.server.clock.later(this.oneWayMs, done));
    await hop();
    const page = this.server.log.slice(after, after + PAGE_LENGTH);
    await hop();
    if (!this.server.isUp || !this.isOnline || this.loses(null)) throw new Error('no response');
    return page;
  }
}
