// A packed model carries its own credits and licences, and no other model's.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { modelNotices, modelReadme } from '../../packaging/model-texts.mjs';

const pins = readFileSync(new URL('../../src/config/models.rs', import.meta.url), 'utf8');
const speech = (name) => ({ kind: 'speech', name, companions: [] });

function pinned(constant) {
  const pattern = `const ${constant}:.*?name: "(.+?)".*?licence: "(.+?)".*?WEIGHTS, "(.+?)"`;
  const [, name, licence, sha256] = new RegExp(pattern, 's').exec(pins);
  return { kind: 'content', name, licence, sha256, companions: [] };
}

test('Parakeet has its attribution and the CC BY licence, and Whisper is not named', () => {
  const model = speech('parakeet-tdt-0.6b-v3');
  const readme = modelReadme(model, 'speech/parakeet.bin');
  const notices = modelNotices(model);

  assert.match(readme, /cp -rT speech\/parakeet.bin .*by NVIDIA/s);
  assert.ok(notices.includes(pinned('PARAKEET').name));
  assert.match(notices, /is modified.*Creative Commons Attribution 4.0 International/s);
  assert.doesNotMatch(readme + notices, /Whisper|DeBERTa/);
});

test('Whisper has the notice of OpenAI', () => {
  const notices = modelNotices(speech('base.en'));

  assert.match(notices, /Copyright \(c\) 2022 OpenAI/);
  assert.doesNotMatch(notices, /NVIDIA/);
});

test('the voice names its publisher and its training data', () => {
  const notices = modelNotices({ kind: 'voice', name: 'en_US-ljspeech-medium', companions: [] });

  assert.ok(notices.includes(pinned('VOICE').name));
  assert.match(notices, /LJ Speech.*public domain.*Permission is hereby granted/s);
});

test('the notices and the installer name the non-commercial data of each content model', () => {
  const notices = modelNotices({ ...pinned('CONTENT'), companions: ['contradiction', 'encoder'] });

  for (const { name, licence } of ['CONTENT', 'CONTENT_SMALL', 'ENCODER'].map(pinned)) {
    assert.match(notices, new RegExp(`${name} .*\n.*non-commercial`));
    assert.match(licence, /non-commercial/);
  }
});

test('a content model is credited by its weights, not by its name', () => {
  const small = pinned('CONTENT_SMALL');

  assert.ok(modelNotices({ ...small, name: 'copy' }).startsWith(small.name));
  assert.match(modelNotices({ ...small, sha256: 'other' }), /check its publisher's terms/);
});
