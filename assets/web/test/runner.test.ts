// The engines that run code, with the browser's interpreters, and the coding kit in them.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { loadPyodide } from 'pyodide';
import { newQuickJSWASMModuleFromVariant } from 'quickjs-emscripten-core';
import initSqlJs from 'sql.js';
import { javascriptEngine } from '../src/runner/engines/javascript.ts';
import { pythonEngine } from '../src/runner/engines/python.ts';
import { sqlEngine } from '../src/runner/engines/sql.ts';
import type { Engine } from '../src/runner/protocol.ts';

const javascript = javascriptEngine(
  await newQuickJSWASMModuleFromVariant(import('@jitl/quickjs-wasmfile-release-sync')),
);
const ENGINES: Record<string, Engine> = {
  javascript,
  typescript: javascript,
  python: pythonEngine(await loadPyodide(), readFileSync('src/runner/engines/harness.py', 'utf8')),
  sql: sqlEngine(await initSqlJs()),
};

async function run(language: string, code: string, tests?: string) {
  let output = '';
  const engine = ENGINES[language];
  assert.ok(engine, `${language} can be run`);
  const outcome = await engine({ language, code, tests }, (text) => (output += text));
  return { ...outcome, output };
}

// The file has only tables of multi-line literal strings.
function kitTemplates() {
  const text = readFileSync('../kits/code/coding.toml', 'utf8');
  const tables = text.split(/^\[([\w.-]+)\]$/m).slice(1);
  return Array.from({ length: tables.length / 2 }, (_, n) => {
    const [name = '', body = ''] = tables.slice(2 * n);
    const part = (key: string) =>
      new RegExp(`^${key} = '''\\n([^]*?)'''`, 'm').exec(body)?.[1] ?? '';
    return { name, language: name.split('.')[1] ?? '', part };
  });
}

test('in the coding kit, each solution passes its tests and each starter fails them', async () => {
  const templates = kitTemplates();
  assert.ok(templates.length >= 16);
  for (const { name, language, part } of templates) {
    const solved = await run(language, part('solution'), part('tests'));
    assert.equal(solved.status, 'ok', `${name}: ${solved.output}`);
    assert.ok(solved.tests && solved.tests.total >= 2, name);
    assert.equal(solved.tests.passed, solved.tests.total, `${name}: ${solved.output}`);
    const begun = await run(language, part('starter'), part('tests'));
    assert.equal(begun.status, 'ok', `${name}: ${begun.output}`);
    assert.deepEqual(begun.tests, { passed: 0, total: solved.tests.total }, name);
  }
});

test('a failed test shows what it checked, the expected value and the actual one', async () => {
  for (const [language, code] of [
    ['python', 'def twice(n): return [n, n]'],
    ['typescript', 'const twice = (n: number): number[] => [n, n];'],
  ] as const) {
    assert.deepEqual(await run(language, code, 'check(twice(1), [1, 1])\ncheck(twice(2), [4])'), {
      status: 'ok',
      tests: { passed: 1, total: 2 },
      output: '✓ twice(1)\n✗ twice(2)\n    expected [4], got [2, 2]\n',
    });
  }
});

test('an error names its line, and the tests that it prevented count as failed', async () => {
  const tests = 'check(1, 1)\ncheck(2, 2)';
  for (const [language, code, place] of [
    ['python', 'x = 1\nx.missing', /File "main.py", line 2[^]*AttributeError/],
    ['javascript', 'let x;\nx.missing;', /TypeError[^]*main\.js:2/],
    ['typescript', 'let x: number;\nlet = = 1;', /SyntaxError[^]*main\.ts:2/],
  ] as const) {
    const result = await run(language, code, tests);
    assert.equal(result.status, 'error');
    assert.deepEqual(result.tests, { passed: 0, total: 2 });
    assert.match(result.output, place);
    assert.doesNotMatch(result.output, /harness|runner/);
  }
  const sql = await run('sql', 'SELECT 1;\n-- Then:\nSELECT * FROM missing;');
  assert.equal(sql.status, 'error');
  assert.match(sql.output, /Error on line 3: no such table: missing/);
});

test('checks in the code itself are printed but not counted', async () => {
  const result = await run('python', 'check(1, 1)', 'check(1, 2)');
  assert.deepEqual(result.tests, { passed: 0, total: 1 });
  assert.match(result.output, /^✓ 1\n/);
});

test('JavaScript has promises and timers, and no network or modules', async () => {
  const waits = 'setTimeout(() => console.log({ a: [1] })); await 0; console.log(typeof fetch)';
  assert.deepEqual(await run('javascript', waits), {
    status: 'ok',
    output: 'undefined\n{ a: [1] }\n',
  });
  assert.match((await run('javascript', 'await new Promise(() => {})')).output, /never settles/);
  for (const [language, code] of [
    ['javascript', 'require("fs")'],
    ['javascript', 'await import("/api/v1/me")'],
    ['javascript', 'import fs from "fs";'],
    ['typescript', 'import fs from "fs"; fs.open();'],
  ] as const) {
    assert.match((await run(language, code)).output, /Modules cannot be imported/, code);
  }
  for (const code of ['fetch("/")', 'new XMLHttpRequest()', 'new WebSocket("/")']) {
    assert.match((await run('javascript', code)).output, /has no network access/, code);
  }
});

test('a SQL test changes the data, then compares the rows of the last query', async () => {
  const code = 'CREATE TABLE t (n); INSERT INTO t VALUES (1); SELECT sum(n) AS total FROM t;';
  const tests = '-- One row\nSELECT 1;\nINSERT INTO t VALUES (2);\n-- Two rows\nSELECT 4;';
  const result = await run('sql', code, tests);
  assert.deepEqual(result.tests, { passed: 1, total: 2 });
  assert.match(result.output, /✓ One row\n✗ Two rows\n[^]*Expected:[^]*4[^]*Got:[^]*3/);
});
