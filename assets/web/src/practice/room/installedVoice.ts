// The voice that an admin has installed on the server.
import { cookie } from '../../api/client.ts';
import { sentencesOf } from './sentences.ts';
import { type Sound, SoundQueue } from './soundQueue.ts';
import { after, Speaker } from './speaker.ts';
import type { Outcome } from './utterance.ts';

const REQUEST_MS = 20_000;

export interface Reading {
  outcome: Outcome | 'unsupported';
  // The end of the text, which another voice has to say.
  rest: string;
}

export class InstalledVoice {
  private readonly sounds = new SoundQueue(fetchSound);
  private readonly speaker = new Speaker();

  prepare(text: string): void {
    this.sounds.prepare(sentencesOf(text));
  }

  isPrepared(text: string): boolean {
    return sentencesOf(text).every((sentence) => this.sounds.has(sentence));
  }

  unlock(): void {
    void this.speaker.unlock();
  }

  forget(): void {
    this.sounds.clear();
  }

  // Gives up when a sentence has not arrived `patienceMs` after it was due.
  async say(
    text: string,
    signal: AbortSignal,
    patienceMs: number,
    onstart: () => void,
  ): Promise<Reading> {
    const sentences = sentencesOf(text);
    const interrupted = new Promise<'interrupted'>((resolve) =>
      signal.addEventListener('abort', () => resolve('interrupted')),
    );

    for (const [at, awaited] of this.sounds.get(sentences).entries()) {
      const late = after(patienceMs).then(() => 'failed' as const);
      const sound = await Promise.race([interrupted, awaited, late]);
      const outcome =
        typeof sound === 'string' ? sound : await this.speaker.play(sound, signal, onstart);
      if (outcome !== 'spoken') return { outcome, rest: sentences.slice(at).join(' ') };
    }
    return { outcome: 'spoken', rest: '' };
  }
}

// Not through `send`, which reads text and retries: the device's voice is the quicker remedy.
async function fetchSound(text: string): Promise<Sound> {
  try {
    const response = await fetch('/api/v1/voice', {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', 'X-CSRF-Token': cookie('csrf') ?? '' },
      body: JSON.stringify({ text }),
      signal: AbortSignal.timeout(REQUEST_MS),
    });
    if (response.status === 200) return await response.arrayBuffer();
    return [204, 400].includes(response.status) ? 'unsupported' : 'failed';
  } catch {
    return 'failed';
  }
}
