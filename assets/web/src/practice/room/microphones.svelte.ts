// Which microphone a practice uses: the chosen one while it is connected, or else the default.
import { onMount, untrack } from 'svelte';
import { deviceStore } from '../../lib/storage.ts';
import type { Listening } from '../../speech/listening.svelte.ts';
import { MICROPHONE_KEY } from './storageKeys.ts';

// Chromium lists the system's default device a second time under these ids.
const ALIASES = ['default', 'communications'];

// Create it while a component initialises: its effects end with that component.
export class Microphones {
  list = $state.raw<readonly MediaDeviceInfo[]>([]);
  private chosen = $state(deviceStore.read(MICROPHONE_KEY));

  hasChoice = $derived(this.list.filter(({ deviceId }) => !ALIASES.includes(deviceId)).length > 1);
  // Empty to let the browser decide.
  id = $derived(this.list.find(({ deviceId }) => deviceId === this.chosen)?.deviceId ?? '');

  // `onswitch` is called when another device takes over.
  constructor(listening: Listening, onswitch: () => void) {
    onMount(() => {
      // An insecure page has none.
      const devices = navigator.mediaDevices as MediaDevices | undefined;
      const onchange = (): void => {
        listening.devicesChanged();
        void this.refresh();
      };
      devices?.addEventListener('devicechange', onchange);
      if (devices) void this.refresh();
      return () => devices?.removeEventListener('devicechange', onchange);
    });
    // A browser names its devices only once it has granted access to one.
    $effect(() => {
      if (listening.phase === 'listening') void this.refresh();
    });
    $effect(() => {
      if (listening.phase === 'asking' || this.id === (listening.callDevice ?? '')) return;
      listening.callDevice = this.id;
      untrack(() => {
        listening.reopen();
        onswitch();
      });
    });
  }

  choose(id: string): void {
    this.chosen = id;
    deviceStore.write(MICROPHONE_KEY, id);
  }

  private async refresh(): Promise<void> {
    const all = await navigator.mediaDevices.enumerateDevices().catch(() => []);
    this.list = all.filter(({ kind, deviceId }) => kind === 'audioinput' && deviceId !== '');
  }
}
