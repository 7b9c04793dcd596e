// The interviewer's voice: the server's or one of this device's, the person's choice, and speaking.
import { api } from '../../api/routes.ts';
import { deviceStore } from '../../lib/storage.ts';
import { InstalledVoice } from './installedVoice.ts';
import { after } from './speaker.ts';
import { ALOUD_KEY, VOICE_KEY } from './storageKeys.ts';
import { type Outcome, utter } from './utterance.ts';
import { INSTALLED_VOICE_ID, isEnglish, languageOf, rankVoices, voiceId } from './voices.ts';

// Browsers list their voices a moment after they are asked, and older Safari sends no event.
const LOOK_AGAIN_MS = [250, 750, 3_000, 8_000];
const LOADING_MS = 1_000;
const STATUS_MS = 3_000;
// A broken engine reports its error at once.
const CHECK_MS = 1_000;
// How long the server may take over a sentence: less if the device can speak instead.
const PATIENCE_MS = { withDevice: 5_000, alone: 12_000 };

class Aloud {
  // Whether a coached practice reads its questions.
  on = $state(deviceStore.read(ALOUD_KEY) === 'on');
  // Whether the server has a voice.
  isInstalled = $state(false);
  // The last text was not English, and no voice could read it.
  wasUnsupported = $state(false);
  private all = $state.raw<readonly SpeechSynthesisVoice[]>([]);
  private chosen = $state(deviceStore.read(VOICE_KEY));
  private hasWaited = $state(false);
  private hasFailed = $state(false);
  private readonly installed = new InstalledVoice();
  private asking: Promise<void> | null = null;
  private loading: Promise<void> | null = null;
  private speaking = new AbortController();

  // Those of the device.
  voices = $derived(rankVoices(this.all, navigator.languages));
  private chosenVoice = $derived(this.voices.find((one) => voiceId(one) === this.chosen));
  voice = $derived(this.chosenVoice ?? this.voices[0]);
  usesInstalled = $derived(this.isInstalled && !this.chosenVoice);
  voiceId = $derived(this.usesInstalled ? INSTALLED_VOICE_ID : this.voice && voiceId(this.voice));
  choices = $derived(this.voices.length + Number(this.isInstalled));
  possible = $derived(this.choices > 0);
  problem = $derived.by((): 'failed' | 'onlineOnly' | 'none' | null => {
    if (this.possible) return this.hasFailed ? 'failed' : null;
    if (!this.hasWaited) return null;
    return this.all.some((one) => isEnglish(one) && !one.localService) ? 'onlineOnly' : 'none';
  });

  toggle(): void {
    this.on = !this.on;
    deviceStore.write(ALOUD_KEY, this.on ? 'on' : null);
  }

  choose(id: string): void {
    this.chosen = id;
    this.hasFailed = false;
    deviceStore.write(VOICE_KEY, id);
  }

  // Resolves when there is a voice, or probably none. One that comes later is still used.
  async look(): Promise<void> {
    const device = (this.loading ??= this.lookOnDevice());
    await (this.asking ??= this.askServer());
    if (!this.isInstalled) await device;
    this.hasWaited = true;
  }

  // Has the server speak a text in advance, so that `say` starts at once.
  prepare(text: string): void {
    void this.look().then(() => this.usesInstalled && this.installed.prepare(text));
  }

  // Whether `say` would start at once.
  isReady(text: string): boolean {
    return !this.usesInstalled || this.installed.isPrepared(text);
  }

  // Resolves when the text has been read or interrupted, and at once without a voice. `onstart` is
  // called once, when the sound begins.
  async say(text: string, onstart?: () => void): Promise<void> {
    const signal = this.begin();
    let pending = onstart;
    const started = (): void => {
      pending?.();
      pending = undefined;
    };

    let rest = text;
    if (this.usesInstalled) {
      const patience = this.voice ? PATIENCE_MS.withDevice : PATIENCE_MS.alone;
      const reading = await this.installed.say(text, signal, patience, started);
      const { outcome } = reading;
      if (signal.aborted || outcome === 'spoken' || outcome === 'interrupted') {
        return this.note(signal.aborted ? 'interrupted' : outcome);
      }
      if (!this.voice) return this.note(outcome);
      ({ rest } = reading);
    }
    if (!this.voice) return;
    started();
    this.note(await this.sayOnDevice(rest, signal));
  }

  // Tries the voice in silence. Call it during a click: only then does Safari speak later.
  async check(): Promise<void> {
    this.unlock();
    const tried = this.sayOnDevice('OK', this.begin(), 0);
    // The device's voice is only the fallback then, so its failure stops nothing.
    if (this.usesInstalled) return;
    await Promise.race([tried.then((outcome) => this.note(outcome)), after(CHECK_MS)]);
  }

  // Call it during a click or key press.
  unlock(): void {
    if (this.usesInstalled) this.installed.unlock();
  }

  hush(): void {
    this.speaking.abort();
  }

  // Drops a practice's sounds, and has the next practice ask the server again.
  leave(): void {
    this.hush();
    this.installed.forget();
    this.asking = null;
    this.wasUnsupported = false;
    if (this.usesInstalled) this.hasFailed = false;
  }

  private begin(): AbortSignal {
    this.hush();
    this.wasUnsupported = false;
    this.speaking = new AbortController();
    return this.speaking.signal;
  }

  private note(outcome: Outcome | 'unsupported'): void {
    if (outcome === 'unsupported') this.wasUnsupported = true;
    if (outcome === 'spoken' || outcome === 'failed') this.hasFailed = outcome === 'failed';
  }

  private async sayOnDevice(text: string, signal: AbortSignal, volume = 1): Promise<Outcome> {
    const { voice } = this;
    if (!voice) return 'interrupted';
    const utterance = new SpeechSynthesisUtterance(text);
    Object.assign(utterance, { voice, lang: languageOf(voice), volume });
    return utter(speechSynthesis, utterance, signal);
  }

  private askServer(): Promise<void> {
    const asked = api.speech().then(
      ({ voice }) => void (this.isInstalled = voice === true),
      () => void (this.asking = null),
    );
    return Promise.race([asked, after(STATUS_MS)]);
  }

  private lookOnDevice(): Promise<void> {
    return new Promise<void>((resolve) => {
      if (!window.speechSynthesis) return resolve();
      const read = (): void => {
        this.all = speechSynthesis.getVoices();
        if (this.voice) resolve();
      };
      speechSynthesis.onvoiceschanged = read;
      for (const ms of LOOK_AGAIN_MS) setTimeout(read, ms);
      setTimeout(resolve, LOADING_MS);
      read();
    });
  }
}

export const aloud = new Aloud();
