// Server errors reach the screen in the app's own words; validation details stay.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ApiError, isHeld, saying } from '../src/api/client.ts';
import { asSentence, explainFrame } from '../src/lib/errors.ts';
import { errorText } from '#messages';

const RAW = 'raw server message';
const refused = (code: string, request: string, status = 409): ApiError =>
  new ApiError({ status, code, detail: RAW }, request);

test('no code shows the server message, not even an unknown one', () => {
  const codes = [...Object.keys(errorText.byCode), 'fault', 'added.later'];
  for (const code of codes.filter((one) => one !== 'input.unreadable')) {
    assert.doesNotMatch(saying(refused(code, 'POST /anything')), /raw server/i, code);
    if (code !== 'input.invalid') assert.doesNotMatch(explainFrame(code, RAW), /raw server/i, code);
  }
  assert.doesNotMatch(saying(new SyntaxError('Unexpected token')), /token/);
});

test('the request selects the explanation', () => {
  assert.match(saying(refused('conflict.state', 'DELETE /kits/nurse')), /uses this kit/);
  assert.match(saying(refused('conflict.state', 'PUT /kits/nurse/draft?x=a/b')), /drafts/);
  assert.equal(
    saying(refused('conflict.state', 'DELETE /kits/a/b')),
    errorText.byCode['conflict.state'],
  );
  assert.match(explainFrame('access.denied', RAW, 'start'), /lead interviewer/);
  for (const code of Object.keys(errorText.byRequest)) assert.ok(code in errorText.byCode, code);
});

test('field and file details arrive as sentences', () => {
  const errors = [{ field: 'rounds[0].minutes', detail: 'must be at least 1' }];
  const error = new ApiError({ status: 400, code: 'input.invalid', detail: RAW, errors });
  assert.deepEqual(error.fields, [
    { field: 'rounds[0].minutes', detail: 'This must be at least 1.' },
  ]);
  assert.equal(error.message, 'Minutes: This must be at least 1.');
  assert.match(saying(refused('input.unreadable', 'POST /me/cv')), /Raw server message\.$/);
  assert.equal(asSentence('time_zone is unknown'), 'time_zone is unknown.');
  assert.equal(asSentence('Already a sentence.'), 'Already a sentence.');
});

test('a legal hold is recognised by its field', () => {
  const errors = [{ field: 'legal_hold', detail: RAW }];
  assert.ok(isHeld(new ApiError({ status: 409, code: 'conflict.state', detail: RAW, errors })));
  assert.ok(!isHeld(new ApiError({ status: 409, code: 'conflict.state', detail: 'legal hold' })));
});
