// Every Undo is listed in undo/cases.mjs, and restores its record as every role reads it in the API.
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { CASES } from './undo/cases.mjs';
import { assertRestored, World } from './undo/world.mjs';

const SOURCES = new URL('../../assets/web/src/', import.meta.url);
// A message that labels an Undo. The toast has the general one.
const LABEL = /\b(s|decline|\w+Text)(\.\w+)*\.undo(Answer|Restart)?\b|\{ open, undo \}/;
const world = new World();

before(() => world.start());
after(() => world.server.remove());

// The calls of `toast.show` that have a second argument.
function toastsWithUndo(code) {
  return code.split('toast.show(').slice(1).filter((rest) => {
    let depth = 0;
    for (const { 0: sign, index } of rest.matchAll(/[()[\]{},]/g)) {
      if (sign === ',' && depth === 0) return !rest.slice(index + 1).trimStart().startsWith(')');
      if ('([{'.includes(sign)) depth += 1;
      else if (sign !== ',' && (depth -= 1) < 0) break;
    }
    return false;
  }).length;
}

test('every Undo of the web app has a case, and every case an Undo', () => {
  const listed = CASES.flatMap((one) => one.in);
  const offers = globSync('**/*.{ts,svelte}', { cwd: SOURCES }).flatMap((file) => {
    const code = readFileSync(new URL(file, SOURCES), 'utf8');
    const count = toastsWithUndo(code) + Number(LABEL.test(code));
    return count > 0 ? [{ file, count }] : [];
  });

  const missing = offers.filter(({ file, count }) => listed.filter((one) => one === file).length < count);
  assert.deepEqual(missing, [], 'add a case to undo/cases.mjs');
  assert.deepEqual(listed.filter((file) => !offers.some((one) => one.file === file)), [], 'these have no Undo');
  for (const { name, page } of CASES) {
    const steps = typeof page === 'string' ? readFileSync(new URL(page, import.meta.url), 'utf8') : null;
    assert.ok(steps?.includes('Undo') ?? page.act, `no page undoes “${name}”`);
  }
});

for (const { name, arrange, api, may } of CASES.filter((one) => one.api)) {
  test(name, async () => {
    const record = await arrange(world);
    await assertRestored({
      look: () => world.snapshot(record),
      act: () => api.act(world, record),
      undo: () => api.undo(world, record),
      may,
    });
  });
}
