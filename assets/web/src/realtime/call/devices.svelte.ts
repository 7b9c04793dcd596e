// The user's microphone, camera and speaker: which are chosen, and their open tracks. Without a
// choice they follow the system's default, such as a headset that is connected during the call.
import { deviceStore } from '../../lib/storage.ts';
import { WANTED } from '../../speech/microphone.ts';
import { callNetwork as s } from '#messages';
import { lookUp } from '../../lib/names.ts';

export type Input = 'microphone' | 'camera';
export type Device = Input | 'speaker';

export const KINDS: Record<Device, MediaDeviceKind> = {
  microphone: 'audioinput',
  camera: 'videoinput',
  speaker: 'audiooutput',
};

const CONSTRAINTS: Record<Input, MediaTrackConstraints> = {
  microphone: WANTED,
  camera: { width: 640, height: 360, frameRate: 24, facingMode: 'user' },
};

// Chromium lists the system's default device a second time under these ids.
const DEFAULT = 'default';
const ALIASES = [DEFAULT, 'communications'];

const storageKey = (device: Device): string => `greenroom.call.${device}`;

export class Devices {
  microphone = $state.raw<MediaStreamTrack | null>(null);
  camera = $state.raw<MediaStreamTrack | null>(null);
  list = $state.raw<MediaDeviceInfo[]>([]);
  chosen = $state<Record<Device, string>>({
    microphone: stored('microphone'),
    camera: stored('camera'),
    speaker: stored('speaker'),
  });
  problems = $state<Record<Input, string>>({ microphone: '', camera: '' });
  // A track that is granted after a newer request, or after closing, is stopped again.
  private turns: Record<Input, number> = { microphone: 0, camera: 0 };
  // The user's choices. `chosen` differs from them while a device is missing.
  private readonly preferred = { ...this.chosen };
  // The microphone that became the system's default while another was open.
  private followed = '';
  private readonly ondevicechange = (): void => void this.refresh();

  // Opens the devices with one permission prompt. If that fails, each is tried alone, so that a
  // missing camera does not cost the microphone.
  async start(withCamera: boolean): Promise<void> {
    const turns = { ...this.turns };
    const both = { audio: this.constraints('microphone'), video: this.constraints('camera') };
    const stream = withCamera
      ? await navigator.mediaDevices.getUserMedia(both).catch(() => null)
      : null;
    for (const input of withCamera
      ? (['microphone', 'camera'] as const)
      : ['microphone' as const]) {
      const [track] =
        (input === 'camera' ? stream?.getVideoTracks() : stream?.getAudioTracks()) ?? [];
      if (turns[input] !== this.turns[input]) track?.stop();
      else if (track) this.use(input, track);
      else await this.open(input);
    }
  }

  async open(input: Input): Promise<void> {
    // Phones can open only one camera at a time.
    this.close(input);
    const turn = this.turns[input];
    try {
      const wanted = { [input === 'camera' ? 'video' : 'audio']: this.constraints(input) };
      const [track] = (await navigator.mediaDevices.getUserMedia(wanted)).getTracks();
      if (turn !== this.turns[input]) track?.stop();
      else if (track) this.use(input, track);
    } catch (error) {
      if (turn !== this.turns[input]) return;
      const name = error instanceof Error ? error.name : '';
      if (this.wanted(input) === '' || name === 'NotAllowedError') {
        this.problems[input] = lookUp(s.deviceProblem[input], name) ?? s.deviceProblem[input].other;
        return void this.refresh();
      }
      // The chosen device is unplugged or busy, so try the default one.
      this.chosen[input] = '';
      if (input === 'microphone') this.followed = '';
      await this.open(input);
    }
  }

  close(input: Input): void {
    this.turns[input] += 1;
    this[input]?.stop();
    this[input] = null;
    this.problems[input] = '';
    if (this.microphone ?? this.camera) return;
    navigator.mediaDevices?.removeEventListener('devicechange', this.ondevicechange);
  }

  choose(device: Device, id: string): void {
    this.chosen[device] = this.preferred[device] = id;
    deviceStore.write(storageKey(device), id);
    if (device === 'microphone' || (device === 'camera' && this.camera)) void this.open(device);
  }

  async refresh(): Promise<void> {
    const list = await navigator.mediaDevices.enumerateDevices().catch(() => []);
    const before = this.list;
    this.list = list.filter(({ deviceId }) => deviceId !== '');
    const { speaker } = this.preferred;
    this.chosen.speaker = has(this.list, 'speaker', speaker) ? speaker : '';
    // Before access is granted the list is incomplete, so its growth means nothing.
    if (defaultMicrophone(before) !== '') this.followMicrophone(before);
  }

  // Switches to the chosen microphone if it is back, or else to a new default.
  private followMicrophone(before: MediaDeviceInfo[]): void {
    const preferred = this.preferred.microphone;
    const wanted = this.wanted('microphone');
    const standard = defaultMicrophone(this.list);
    if (standard !== defaultMicrophone(before)) this.followed = standard;
    if (has(this.list, 'microphone', preferred) && !has(before, 'microphone', preferred)) {
      this.chosen.microphone = preferred;
    }
    if (this.microphone && this.wanted('microphone') !== wanted) void this.open('microphone');
  }

  // The id of the device to open; empty to let the browser decide.
  private wanted(input: Input): string {
    const chosen = this.chosen[input];
    const follows = input === 'microphone' && (chosen === '' || chosen === DEFAULT);
    return follows ? this.followed || chosen : chosen;
  }

  private constraints(input: Input): MediaTrackConstraints {
    const exact = this.wanted(input);
    return exact ? { ...CONSTRAINTS[input], deviceId: { exact } } : CONSTRAINTS[input];
  }

  private use(input: Input, track: MediaStreamTrack): void {
    track.onended = () => void this.open(input);
    this[input] = track;
    navigator.mediaDevices.addEventListener('devicechange', this.ondevicechange);
    void this.refresh();
  }
}

function has(list: MediaDeviceInfo[], device: Device, id: string): boolean {
  return list.some(({ kind, deviceId }) => kind === KINDS[device] && deviceId === id);
}

// The id of the system's default microphone, which browsers list first. An alias is resolved,
// because a track that was opened through it stays with the old device.
function defaultMicrophone(list: MediaDeviceInfo[]): string {
  const microphones = list.filter(({ kind }) => kind === KINDS.microphone);
  const real = microphones.filter(({ deviceId }) => !ALIASES.includes(deviceId));
  const first = microphones[0];
  return (real.find(({ groupId }) => groupId === first?.groupId) ?? first)?.deviceId ?? '';
}

function stored(device: Device): string {
  return deviceStore.read(storageKey(device));
}
