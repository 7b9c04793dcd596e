// The checks of the message catalogue, how it is split, and how messages are formatted.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checked, compiled, type Messages } from '../build/messages/catalogue.ts';
import { type Chunk, split } from '../build/messages/split.ts';
import { unused, usedPaths } from '../build/messages/usage.ts';
import { locale, setLocale } from '../src/lib/locale.ts';
import { toMessages } from '../src/lib/messages/compiled.ts';

test('a missing key, an extra key, a wrong placeholder and bad syntax are reported', () => {
  const problems = (translated: Messages): string => {
    const found: string[] = [];
    checked({ page: { days: '{n, number} days' } }, { page: translated }, (one) => found.push(one));
    return found.join();
  };
  assert.equal(problems({ days: '{n, plural, one {# Tag} other {# Tage}}' }), '');
  assert.equal(problems({}), 'page.days is missing');
  assert.match(problems({ days: '{n, number}', old: 'Alt' }), /^page.old is not in the English/);
  assert.match(problems({ days: '{count, number} Tage' }), /but English has \{n: number\}/);
  // An ASCII apostrophe quotes the brace after it.
  assert.match(problems({ days: "d'{n, number}" }), /has no arguments/);
  assert.match(problems({ days: '{n, plural, one {# Tag}}' }), /is not a valid message/);
});

test('a script gets what it names, and all of what it indexes', () => {
  const source = { t: { save: 'Save', gone: 'Gone', roles: { admin: 'Admin' } } };
  const paths = (code: string): string[] => usedPaths(code, new Map([['text', 't']]), source);
  const found = paths('f(text.save.length, text.roles[role], { text: 1 }, f().text)');
  assert.deepEqual(found, ['t.save', 't.roles']);
  assert.deepEqual(unused(source, new Set(found)), ['t.gone']);
  assert.deepEqual(paths('f({ text })'), ['t']);
  assert.throws(() => paths('text.lost'), /t.lost is not in messages\/en/);
});

test('a dialog leaves out only the messages that every page before it has loaded', () => {
  const chunk = (paths: string[], dynamicImports: string[] = [], imports = ['shell']): Chunk => ({
    isEntry: false,
    paths,
    dynamicImports,
    imports,
  });
  const chunks = {
    shell: { ...chunk(['t'], ['first', 'second'], []), isEntry: true },
    first: chunk(['a.both', 'a.first'], ['dialog']),
    second: chunk([], [], ['part']),
    part: chunk(['a.both'], ['dialog']),
    dialog: chunk(['t.save', 'a.both', 'a.first']),
  };
  const parts = split(new Map(Object.entries(chunks)));
  assert.deepEqual([parts.get('second'), parts.get('dialog')], [['a.both'], ['a.first']]);
});

test('plurals, numbers and lists follow the page’s language, and the reader’s region in it', () => {
  const message = toMessages(compiled('{n, plural, one {# day} other {# days}}: {who}')) as (
    values: object,
  ) => string;
  setLocale('de', ['en-US', 'de-DE']);
  assert.equal(message({ n: 1200, who: ['A', '{n}'] }), '1.200 days: A und {n}');
  setLocale('fr', ['fr-CA']);
  assert.equal(message({ n: 0, who: 'A' }), '0 day: A');
  assert.equal(locale.tag, 'fr-CA');
  setLocale('en', ['it-IT', 'en-US']);
  assert.equal(locale.tag, 'en-GB');
});
