// The browser's microphone as pieces of sound for the server, or one sentence that says why there is
// none and what to do.
import { speech as s } from '#messages';
import { resumeAfterInterruptions } from '../realtime/speech/interruption.ts';
import type { Pcm } from './kept.ts';
import worklet from './microphone.worklet.ts?worker&url';
import { lookUp } from '../lib/names.ts';

export interface Microphone {
  // Differs between devices, also if the browser chose one.
  device: string;
  mute(on: boolean): void;
  close(): void;
}

// Loudspeakers and fans are taken out where the browser can do it.
export const WANTED: MediaTrackConstraints = {
  echoCancellation: true,
  noiseSuppression: true,
  autoGainControl: true,
  channelCount: 1,
};
// A device that gives no sound for so long after it was allowed gives none at all. Some need seconds
// when they are first used.
const SILENT_MS = 15_000;

// Why this page can have no microphone at all; empty where it can. Browsers hide it from pages that
// came over a connection that anybody on the way can change.
export function noMicrophone(): string {
  const possible = !!navigator.mediaDevices?.getUserMedia && 'AudioWorkletNode' in window;
  if (possible) return '';
  return window.isSecureContext ? s.oldBrowser : s.insecure;
}

// `take` gets about twelve pieces a second, each with how loud it is from 0 to 1. `lost` gets the reason
// when the sound stops for good. Resolves with the first piece: whoever is told earlier to talk loses the words
// until then. Throws an error with a sentence for the person. `up` closes a device that is still waited
// for.
export async function openMicrophone(
  take: (pcm: Pcm, level: number) => void,
  lost: (why: string) => void,
  up?: AbortSignal,
  deviceId = '',
): Promise<Microphone> {
  const missing = noMicrophone();
  if (missing) throw new Error(missing);
  // Its rate stays the device's own: some browsers refuse another one for a microphone.
  const context = new AudioContext();
  let stream: MediaStream | null = null;
  let pieces = 0;
  const awake = stayAwake();
  const close = (): void => {
    awake();
    for (const track of stream?.getTracks() ?? []) track.stop();
    context.close().catch(() => undefined);
  };
  try {
    // Before anything is waited for: some browsers let no sound begin later than the person's act.
    context.resume().catch(() => undefined);
    const audio = deviceId ? { ...WANTED, deviceId: { exact: deviceId } } : WANTED;
    stream = await navigator.mediaDevices.getUserMedia({ audio });
    await context.audioWorklet.addModule(worklet).catch(() => {
      throw new Error(s.oldPage);
    });
    const node = new AudioWorkletNode(context, 'microphone', {
      channelCount: 1,
      channelCountMode: 'explicit',
    });
    // It puts out silence; browsers run only what leads to the loudspeaker.
    context.createMediaStreamSource(stream).connect(node).connect(context.destination);
    await new Promise<void>((heard, failed) => {
      node.port.onmessage = ({ data }: MessageEvent<{ pcm: Pcm; level: number }>) => {
        pieces += 1;
        heard();
        take(data.pcm, data.level);
      };
      const silent = (): void => failed(new Error(s.faults.other));
      setTimeout(silent, SILENT_MS);
      up?.addEventListener('abort', silent);
      if (up?.aborted) silent();
    });
  } catch (error) {
    close();
    throw error instanceof DOMException ? new Error(lookUp(s.faults, error.name) ?? s.faults.other) : error;
  }
  const [track] = stream.getAudioTracks();
  const ended = (): void => lost(s.lost);
  track?.addEventListener('ended', ended);
  const unwatch = resumeAfterInterruptions(context, document, {
    pieces: () => pieces,
    stalled: () => lost(s.interrupted),
  });
  return {
    device: `${deviceId} ${track?.label ?? ''}`,
    mute: (on) => {
      if (track) track.enabled = !on;
    },
    close: () => {
      track?.removeEventListener('ended', ended);
      unwatch();
      close();
    },
  };
}

// A phone that nobody touches would turn itself off in the middle of an answer, and the microphone
// with it. The browser lets go of the screen whenever the page is hidden.
export function stayAwake(): () => void {
  let held: WakeLockSentinel | null = null;
  let wanted = true;
  const hold = async (): Promise<void> => {
    if (document.hidden || !('wakeLock' in navigator)) return;
    held = await navigator.wakeLock.request('screen').catch(() => null);
    if (!wanted) void held?.release();
  };
  const again = (): void => void hold();
  document.addEventListener('visibilitychange', again);
  void hold();
  return () => {
    wanted = false;
    document.removeEventListener('visibilitychange', again);
    void held?.release();
  };
}
