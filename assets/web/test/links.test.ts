// Web addresses in a coach's note.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withLinks } from '../src/practice/groups/member/links.ts';

const PAGE = 'https://greenroom.test/practise';
const targets = (text: string): string[] => withLinks(text, PAGE).flatMap(({ href }) => href ?? []);

test('a link ends before the punctuation of its sentence', () => {
  for (const [text, href] of [
    ['Read https://example.org/star.', 'https://example.org/star'],
    ['(see www.example.org/a?b=1&c=2), then', 'https://www.example.org/a?b=1&c=2'],
    ['(https://example.org/STAR_(method))', 'https://example.org/STAR_(method)'],
    ['„http://example.org/a“', 'http://example.org/a'],
  ] as const) {
    assert.deepEqual(targets(text), [href]);
  }
});

test('other schemes, broken addresses and disguised hosts stay text', () => {
  const text = 'javascript:alert(1) https://. www... ben@www.example.org https://a.test@b.test';
  assert.deepEqual(targets(text), []);
});

test('any text keeps every character, and links only to the web', () => {
  const parts = ['https://', 'www.', 'javascript:', 'a.test', ...Array.from(' \n().,@/<😀\u202e')];
  let seed = 1;
  const part = () => parts[(seed = (seed * 48_271) % 2_147_483_647) % parts.length];

  for (let run = 0; run < 2000; run += 1) {
    const text = Array.from({ length: 12 }, part).join('');
    const shown = withLinks(text, PAGE).map((piece) => piece.text);
    assert.equal(shown.join(''), text);
    for (const href of targets(text)) assert.match(href, /^https?:\/\//);
  }
});
