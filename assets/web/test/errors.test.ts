// Server errors reach the screen in the app's own words.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ApiError, errorOf, isHeld, saying } from '../src/api/client.ts';
import { asSentence } from '../src/lib/errors.ts';
import { filePlace, wordError } from '../src/lib/errorWording.ts';
import { explainFrame } from '../src/lib/frameErrors.ts';
import { locale } from '../src/lib/locale.ts';
import { errorText, fieldErrors } from '#messages';

const RAW = 'raw server message';
const refused = (code: string, request: string, more = {}): Promise<ApiError> =>
  errorOf(Response.json({ code, detail: RAW, ...more }, { status: 409 }), request);

test('no code shows the server message, not even an unknown one', async () => {
  for (const code of [...Object.keys(errorText.byCode), 'fault', 'added.later']) {
    assert.doesNotMatch(saying(await refused(code, 'POST /anything')), /raw server/i, code);
  }
  assert.doesNotMatch(saying(new SyntaxError('Unexpected token')), /token/);
});

test('the request selects the explanation', async () => {
  for (const [code, texts] of Object.entries(errorText.byRequest)) {
    assert.ok(code in errorText.byCode, code);
    for (const [pattern, text] of Object.entries(texts)) {
      assert.equal(saying(await refused(code, `${pattern.replaceAll('*', 'id')}?x=a/b`)), text);
    }
  }
  const other = await refused('conflict.state', 'DELETE /kits/a/b');
  assert.equal(saying(other), errorText.byCode['conflict.state']);
  assert.match(explainFrame('access.denied', 'start'), /lead interviewer/);
});

test('fields and files are worded by their keys', async () => {
  const errors = [{ field: 'rounds[0].minutes', detail: RAW, key: 'too_small', args: { min: 1 } }];
  const error = await refused('input.invalid', 'POST /positions', { errors });
  assert.equal(error.fields[0]?.detail, 'Enter a whole number of at least 1.');
  assert.equal(error.message, 'Minutes: Enter a whole number of at least 1.');
  const file = await refused('input.unreadable', 'POST /me/cv', { key: 'file_protected' });
  assert.equal(file.message, fieldErrors.file_protected);
  assert.match(wordError({ key: 'choose_sheet', args: { sheets: ['A', 'B'] } }), /^“A” and “B”/);
  assert.equal(filePlace({ row: 2, part: 'Frage' }), 'Row 2, column “Frage”');
});

test('only an English page falls back to the server message', (context) => {
  context.after(() => (locale.language = 'en'));
  const errors = [{}, { key: 'added_later' }, { key: 'destination_failed' }];
  const worded = () => errors.map((one) => wordError({ ...one, detail: 'must be odd' }));
  for (const text of worded()) assert.equal(text, 'This must be odd.');
  locale.language = 'de';
  for (const text of worded()) assert.doesNotMatch(text, /odd/);
  assert.equal(asSentence('time_zone is unknown'), 'time_zone is unknown.');
  assert.equal(asSentence('Already a sentence.'), 'Already a sentence.');
});

test('a legal hold is recognised by its field', async () => {
  const errors = [{ field: 'legal_hold', detail: RAW }];
  assert.ok(isHeld(await refused('conflict.state', 'DELETE /me', { errors })));
  assert.ok(!isHeld(await refused('conflict.state', 'DELETE /me', { detail: 'legal hold' })));
});
