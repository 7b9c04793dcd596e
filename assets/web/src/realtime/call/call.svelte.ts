// A user's part in a call: joins, reconnects without a click, and keeps the sent tracks in step
// with the devices and the mute state.
import { ApiError } from '../../api/client.ts';
import { freshId } from '../../api/id.ts';
import type { Id } from '../../api/types.ts';
import { announce } from '../../parts/announce.svelte.ts';
import type { Listening } from '../../speech/listening.svelte.ts';
import { callApi } from './api.ts';
import { Devices } from './devices.svelte.ts';
import { Link } from './link.ts';
import { explainFailure, isTemporary } from './problems.ts';
import type { LeaveReason, Roster, Sending } from './protocol.ts';
import { callText as s } from '#messages';

export type Phase = 'lobby' | 'connecting' | 'connected' | 'reconnecting';

// Long enough for a server restart or a change of network.
const RECONNECT_MS = 120_000;
const RETRY_MS = 500;
const RETRY_MS_MAX = 4_000;

export class Call {
  phase = $state<Phase>('lobby');
  // The roster with the streams that its seats refer to. Both stay during a reconnect.
  view = $state.raw<{ roster: Roster; streams: MediaStream[] } | null>(null);
  link = $state.raw<Link | null>(null);
  screen = $state.raw<MediaStreamTrack | null>(null);
  problem = $state('');
  readonly devices = new Devices();

  private readonly interview: Id;
  // Holds the mute state, so that a muted user is neither heard nor transcribed.
  private readonly listening: Listening;
  private readonly onended: (why: string) => void;
  private readonly device = freshId();
  // Counts joins and leaves, so that an outdated attempt stops.
  private turn = 0;

  constructor(interview: Id, listening: Listening, onended: (why: string) => void) {
    this.interview = interview;
    this.listening = listening;
    this.onended = onended;
  }

  get sending(): Sending {
    const { microphone, camera } = this.devices;
    return {
      microphone: microphone !== null && !this.listening.muted,
      camera: camera !== null,
      screen: this.screen !== null,
    };
  }

  // Applies the devices and the mute state to the connection. Run it in an effect.
  sync(): void {
    const { microphone, camera } = this.devices;
    if (microphone) microphone.enabled = !this.listening.muted;
    const paused = this.view?.roster.pause_video ?? false;
    const video = paused ? { camera: null, screen: null } : { camera, screen: this.screen };
    this.link?.send({ microphone, ...video }, this.sending);
  }

  join(): void {
    if (this.phase === 'lobby') void this.connect(false);
  }

  // Returns to the lobby.
  leave(): void {
    this.turn += 1;
    this.link?.close();
    this.stopSharing();
    [this.link, this.view, this.phase] = [null, null, 'lobby'];
  }

  toggleMicrophone(): void {
    const wasOn = this.sending.microphone;
    this.listening.mute(wasOn);
    if (!this.devices.microphone) void this.devices.open('microphone');
    else announce(wasOn ? s.nowMuted : s.nowUnmuted);
  }

  toggleCamera(): void {
    if (this.devices.camera) this.devices.close('camera');
    else void this.devices.open('camera');
  }

  async toggleScreen(): Promise<void> {
    if (this.screen) return this.stopSharing();
    this.problem = '';
    const video = { frameRate: 10, width: { max: 1920 }, height: { max: 1080 } };
    try {
      const [track] = (await navigator.mediaDevices.getDisplayMedia({ video })).getVideoTracks();
      if (!track || this.phase === 'lobby' || this.screen) return track?.stop();
      track.contentHint = 'detail';
      // Browsers show their own button to stop sharing.
      track.onended = () => this.stopSharing();
      this.screen = track;
    } catch (error) {
      // Closing the browser's picker is reported like a refusal, except by the operating system.
      const isCancelled = error instanceof Error && error.name === 'NotAllowedError';
      if (!isCancelled || /system/i.test(error.message)) this.problem = s.screenFailed;
    }
  }

  private stopSharing(): void {
    this.screen?.stop();
    this.screen = null;
  }

  private async connect(resume: boolean): Promise<void> {
    const turn = (this.turn += 1);
    const until = performance.now() + RECONNECT_MS;
    [this.phase, this.problem] = [resume ? 'reconnecting' : 'connecting', ''];
    for (let wait = RETRY_MS; turn === this.turn; wait = Math.min(1.25 * wait, RETRY_MS_MAX)) {
      try {
        await this.attempt(resume);
        if (turn === this.turn) [this.phase, this.problem] = ['connected', ''];
        return;
      } catch (error) {
        if (turn !== this.turn) return;
        if (!resume || !isTemporary(error) || performance.now() > until) return this.fail(error);
        if (!(error instanceof ApiError)) this.problem = explainFailure(error);
        await new Promise((resolve) => setTimeout(resolve, wait));
      }
    }
  }

  private attempt(resume: boolean): Promise<void> {
    this.link?.close();
    const link: Link = new Link({
      roster: (roster) => this.update(roster, link.streams),
      ended: (reason) => this.ended(reason),
    });
    this.link = link;
    this.sync();
    const { interview, device } = this;
    return link.connect((offer) =>
      callApi.join(interview, { offer, device, resume, ...this.sending }),
    );
  }

  private fail(error: unknown): void {
    this.leave();
    this.problem = explainFailure(error);
  }

  private ended(reason: LeaveReason): void {
    if (reason === 'disconnected' || reason === 'moved') return void this.connect(true);
    this.leave();
    this.onended(s.ended[reason]);
  }

  private update(roster: Roster, streams: MediaStream[]): void {
    const before = this.view?.streams === streams ? this.view.roster : null;
    this.view = { roster, streams };
    if (this.screen && roster.presenter !== null && roster.presenter !== roster.you) {
      this.stopSharing();
      this.problem = s.screenTaken;
    }
    if (!before) return;
    const only = (of: Roster, notIn: Roster): string[] =>
      of.participants
        .filter((one) => !notIn.participants.some((other) => other.person_id === one.person_id))
        .map((one) => one.display_name);
    const news = [
      ...only(roster, before).map((name) => s.joined({ name })),
      ...only(before, roster).map((name) => s.left({ name })),
    ];
    if (news.length > 0) announce(news.join(' '));
  }
}
