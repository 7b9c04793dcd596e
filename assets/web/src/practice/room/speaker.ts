// Plays WAV files, and always comes to an end. Web Audio starts faster than an audio element, needs
// no `blob:` source in the content security policy, and stays unlocked on an iPhone.
import type { Outcome } from './utterance.ts';

// A context that is allowed to start does so well within this time.
const RESUME_MS = 1_500;
// A phone call suspends the context, and then a sound never ends.
const OVERRUN_MS = 2_000;
// A running context keeps the audio hardware awake.
const IDLE_MS = 10 * 60_000;

export const after = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));

export class Speaker {
  private context: AudioContext | null = null;
  private idle: ReturnType<typeof setTimeout> | undefined;

  // Call it during a click: only then does Safari play later.
  unlock(): Promise<void> {
    const context = (this.context ??= new AudioContext());
    clearTimeout(this.idle);
    this.idle = setTimeout(() => void context.suspend(), IDLE_MS);
    if (context.state === 'running') return Promise.resolve();
    return Promise.race([context.resume().catch(() => undefined), after(RESUME_MS)]);
  }

  async play(file: ArrayBuffer, signal: AbortSignal, onstart: () => void): Promise<Outcome> {
    await this.unlock();
    const { context } = this;
    // A browser does not allow sound before the first click, which is no fault of the voice.
    if (context?.state !== 'running') {
      return navigator.userActivation?.hasBeenActive ? 'failed' : 'interrupted';
    }
    // Decoding empties the buffer that it is given.
    const buffer = await context.decodeAudioData(file.slice(0)).catch(() => null);
    if (signal.aborted) return 'interrupted';
    if (!buffer) return 'failed';

    return new Promise((resolve) => {
      const source = new AudioBufferSourceNode(context, { buffer });
      const timer = setTimeout(() => end('spoken'), buffer.duration * 1000 + OVERRUN_MS);
      const interrupt = (): void => end('interrupted');
      function end(outcome: Outcome): void {
        clearTimeout(timer);
        signal.removeEventListener('abort', interrupt);
        source.onended = null;
        source.stop();
        resolve(outcome);
      }

      signal.addEventListener('abort', interrupt);
      source.onended = () => end('spoken');
      source.connect(context.destination);
      source.start();
      onstart();
    });
  }
}
