// A mock transcription server that knows the script of a recording. It finds each passage in the
// recording by its loudness and returns the words there, so lost or repeated audio shows in the text.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { RATE, scene } from '../speech/sound.mjs';

// 40 ms, which is shorter than a syllable.
const FRAME = RATE / 25;
const WAV_HEADER_BYTES = 44;
// A frame has speech from this share of the loudest one.
const SPEECH_SHARE = 0.15;
// A passage may end in the quiet after the recording.
const TAIL_S = 3;

function loudnessOf(samples) {
  return Array.from({ length: Math.floor(samples.length / FRAME) }, (_, frame) =>
    Math.hypot(...samples.subarray(frame * FRAME, (frame + 1) * FRAME)),
  );
}

// The samples of the WAV file in a multipart form.
function samplesIn(form) {
  const start = form.indexOf('RIFF') + WAV_HEADER_BYTES;
  const length = form.readUInt32LE(start - 4) / 2;
  return Int16Array.from({ length }, (_, n) => form.readInt16LE(start + 2 * n));
}

// The frame of `whole` at which `part` has the highest cosine similarity.
function locate(part, whole) {
  const similarities = whole.slice(0, -part.length).map((_, start) => {
    const stretch = whole.slice(start, start + part.length);
    return stretch.reduce((sum, level, n) => sum + level * part[n], 0) / Math.hypot(...stretch);
  });
  return similarities.indexOf(Math.max(...similarities));
}

export class ScriptedTranscriber {
  #loudness = [];
  #words = [];
  #server = createServer((request, response) => {
    buffer(request).then(
      (form) => response.end(JSON.stringify({ text: this.#transcribe(samplesIn(form)) })),
      // The node has dropped a preview, or was killed.
      () => response.destroy(),
    );
  });

  // Resolves to the value for `speech.url`.
  async start() {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${this.#server.address().port}/inference`;
  }

  // Sets the recording. Its words are spread evenly over the frames that have speech.
  expect({ sound, text }) {
    this.#loudness = loudnessOf(scene(sound, TAIL_S));

    const threshold = SPEECH_SHARE * Math.max(...this.#loudness);
    const frames = this.#loudness.flatMap((level, frame) => (level >= threshold ? [frame] : []));
    this.#words = text.split(' ').map((word, n, all) => ({
      word,
      frame: frames[Math.floor(((n + 0.5) * frames.length) / all.length)],
    }));
  }

  stop() {
    this.#server.close();
  }

  #transcribe(samples) {
    const passage = loudnessOf(samples);
    const start = locate(passage, this.#loudness);
    const heard = this.#words.filter(({ frame }) => frame >= start && frame < start + passage.length);
    return heard.map(({ word }) => word).join(' ');
  }
}
