// Reads questions out, if the person wants it, with a voice of this device only: others would send the
// words elsewhere. The choice is kept on this device.

const KEY = 'greenroom.aloud';
// Some voices never report the end. Even a slow one reads faster than this.
const START_MS = 3_000;
const CHARACTER_MS = 110;

let on = $state(stored());
let voice = $state.raw<SpeechSynthesisVoice | null>(null);
let looked = false;
// Resolves the promise of the text that is being read.
let done = (): void => undefined;

export const aloud = {
  get on(): boolean {
    return on;
  },
  set on(wanted: boolean) {
    on = wanted;
    if (!wanted) aloud.hush();
    try {
      if (wanted) localStorage.setItem(KEY, 'on');
      else localStorage.removeItem(KEY);
    } catch {
      // Not kept, but obeyed until the page closes.
    }
  },
  // Whether this device has a voice for the language of the page.
  get possible(): boolean {
    return voice !== null;
  },
  // Browsers list their voices when they are asked, and some only a moment later.
  look(): void {
    if (looked || !('speechSynthesis' in window)) return;
    looked = true;
    find();
    speechSynthesis.addEventListener('voiceschanged', find);
  },
  // Resolves when the text has been read or interrupted, and at once without a voice.
  say(text: string): Promise<void> {
    aloud.hush();
    if (!voice) return Promise.resolve();
    const said = new SpeechSynthesisUtterance(text);
    [said.voice, said.lang] = [voice, voice.lang];
    return new Promise((resolve) => {
      const timer = setTimeout(aloud.hush, START_MS + text.length * CHARACTER_MS);
      done = said.onend = said.onerror = () => {
        clearTimeout(timer);
        resolve();
      };
      speechSynthesis.speak(said);
    });
  },
  // Safari only speaks later if it has spoken once during a click.
  unlock(): void {
    if (voice) void aloud.say('');
  },
  hush(): void {
    done();
    if (voice) speechSynthesis.cancel();
  },
};

function find(): void {
  const language = document.documentElement.lang;
  const own = speechSynthesis
    .getVoices()
    .filter((one) => one.localService && one.lang.toLowerCase().startsWith(language));
  voice = own.find((one) => one.default) ?? own[0] ?? null;
}

function stored(): boolean {
  try {
    return localStorage.getItem(KEY) === 'on';
  } catch {
    return false;
  }
}
