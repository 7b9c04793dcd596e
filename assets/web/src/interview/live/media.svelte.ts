// Effects that open and close a person's devices and transcription as their state changes.
import { untrack } from 'svelte';
import { register } from '../../commands.svelte.ts';
import { callText } from '#messages';
import { stayAwake } from '../../speech/microphone.ts';
import type { Meeting } from './meeting.svelte.ts';
import { inAskedOrder } from './rules.ts';

// The server has retried for a while before it gives up on a stream.
const RESTART_MS = 10_000;

// Whether the camera and the call's microphone are in use, in the lobby's preview or the call.
export function usesDevices(meeting: Meeting): boolean {
  if (meeting.over || meeting.mode === 'page') return false;
  if (meeting.mode === 'call') return true;
  return meeting.ready && meeting.venue === 'call' && (meeting.previewing ?? !meeting.early);
}

export function toggleCamera({ call, preferences }: Meeting): void {
  preferences.camera = call.devices.camera === null;
  call.toggleCamera();
}

export function useDevices(meeting: Meeting): void {
  const { call, room, preferences } = meeting;
  const { devices } = call;
  const { listening } = room;
  const active = $derived(usesDevices(meeting));

  // Decided once, so that a camera does not turn on by itself in a tab that was left open.
  $effect(() => {
    if (meeting.ready) meeting.previewing ??= !meeting.early;
  });
  $effect(() => {
    if (!active) return;
    untrack(() => void devices.start(preferences.camera && !room.view.watches));
    const release = stayAwake();
    const { keys } = callText;
    const forget = register([
      { id: 'camera', label: keys.camera, keys: ['v'], run: () => toggleCamera(meeting) },
      { id: 'microphone', label: keys.microphone, keys: ['m'], run: () => call.toggleMicrophone() },
    ]);
    return () => {
      forget();
      release();
      devices.close('microphone');
      devices.close('camera');
      listening.callDevice = null;
    };
  });
  $effect(() => call.sync());
  // Transcription uses the call's microphone.
  $effect(() => {
    if (!devices.microphone) return;
    const device = devices.microphone.getSettings().deviceId ?? '';
    if (device === untrack(() => listening.callDevice)) return;
    listening.callDevice = device;
    untrack(() => listening.reopen());
  });
}

// Whether the person's speech can be transcribed now, if they want that.
export function mayTranscribe(meeting: Meeting): boolean {
  const { view, listening } = meeting.room;
  const isOpen = view.state === 'live' && !meeting.over && !view.watches;
  return isOpen && meeting.agreed === true && listening.available === true;
}

export function wantsTranscription(meeting: Meeting): boolean {
  const { phase, devices } = meeting.call;
  const isHeard = ['connected', 'reconnecting'].includes(phase) && devices.microphone !== null;
  return (meeting.mode === 'page' || isHeard) && meeting.transcribes && mayTranscribe(meeting);
}

// The question that the person's words answer. Interviewers answer none.
export function answering(meeting: Meeting): string | null {
  const asked = meeting.isCandidate ? inAskedOrder(meeting.room.view.questions) : [];
  return asked.at(-1)?.question_id ?? null;
}

export function useTranscription(meeting: Meeting): void {
  const { listening } = meeting.room;
  const wanted = $derived(wantsTranscription(meeting));
  const question = $derived(answering(meeting));
  const isOn = $derived(listening.phase === 'listening');
  let startedOn: string | null = null;

  function start(): void {
    startedOn = question;
    void listening.start(question);
  }
  $effect(() => {
    if (!wanted) return;
    untrack(start);
    return () => void listening.stop();
  });
  $effect(() => {
    if (isOn && question !== startedOn) untrack(start);
  });
  const hasFailed = $derived(meeting.speechProblemOf(meeting.me)?.code === 'failing');
  $effect(() => {
    if (!wanted || !hasFailed || listening.phase !== 'off') return;
    const timer = setTimeout(start, RESTART_MS);
    return () => clearTimeout(timer);
  });
  // A problem that comes or goes may mean another language, or a model that was just installed.
  const problems = $derived(meeting.room.here?.map((one) => one.speech_problem?.code).join(''));
  $effect(() => {
    if (problems !== undefined) untrack(() => void meeting.transcription.load());
  });
  const isPossible = $derived(meeting.transcription.value?.problem === null);
  $effect(() => {
    if (isPossible && untrack(() => listening.available === false)) void listening.look();
  });
  // Without a call, the key still mutes the transcription.
  $effect(() => {
    if (!isOn || meeting.mode !== 'page') return;
    const run = (): void => listening.mute(!listening.muted);
    return register([{ id: 'microphone', label: callText.keys.microphone, keys: ['m'], run }]);
  });
}
