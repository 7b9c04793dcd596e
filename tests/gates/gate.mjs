// What a run has measured, held against the one file of thresholds, and the report on it.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const THRESHOLDS = fileURLToPath(new URL('./thresholds.json', import.meta.url));
export const ROOT = fileURLToPath(new URL('../../', import.meta.url));
export const OUT = `${ROOT}target/gates/`;

const BOUNDS = {
  most: [(value, bound) => value <= bound, 'at most'],
  least: [(value, bound) => value >= bound, 'at least'],
  is: [(value, bound) => value === bound, 'exactly'],
};

export class Gate {
  constructor() {
    this.thresholds = JSON.parse(readFileSync(THRESHOLDS, 'utf8'));
    this.measures = [];
    this.asked = new Set();
    this.begun = Date.now();
    mkdirSync(OUT, { recursive: true });
  }

  // The bound itself, for measures that need it while they measure.
  bound(suite, id) {
    const entry = this.thresholds[suite]?.[id];
    this.asked.add(`${suite}.${id}`);
    const kind = entry && Object.keys(BOUNDS).find((name) => name in entry);
    if (!kind || !entry.why) {
      throw new Error(`${suite}.${id} needs a bound and its reason in thresholds.json`);
    }
    return { kind, value: entry[kind], why: entry.why };
  }

  // A figure with what it is. Without a bound it is told and judges nothing.
  measure(suite, id, value, what) {
    const { kind, value: bound, why } = this.bound(suite, id);
    const [holds, words] = BOUNDS[kind];
    const ok = value !== null && holds(value, bound);
    this.add({ suite, id, what, value, bound: `${words} ${bound}`, ok, why });
  }

  tell(suite, id, value, what) {
    this.add({ suite, id, what, value, bound: null, ok: true, why: null });
  }

  // What cannot be measured here, and why not.
  skip(suite, id, why) {
    this.asked.add(`${suite}.${id}`);
    const what = `not measured: ${why}`;
    this.measures.push({ suite, id, what, value: null, bound: null, ok: true, why: null });
    console.log(`skipped: ${suite}.${id}, because ${why}`);
  }

  add(measure) {
    this.measures.push(measure);
    const { suite, id, value, bound, ok, what } = measure;
    const held = bound === null ? '' : ` (${bound})`;
    const mark = bound === null ? '    ' : ok ? 'ok  ' : 'FAIL';
    console.log(`${mark} ${suite}.${id}: ${shown(value)}${held}  ${what}`);
  }

  // A bound that nobody held against anything is no bound.
  forgotten(suites) {
    for (const suite of suites) {
      for (const id of Object.keys(this.thresholds[suite] ?? {})) {
        if (this.asked.has(`${suite}.${id}`)) continue;
        const what = 'nothing measured it; mend the suite, or take the bound away';
        this.add({ suite, id, what, value: null, bound: 'measured', ok: false, why: null });
      }
    }
  }

  // Writes both reports; whether everything held.
  report(asked) {
    const failed = this.measures.filter(({ ok }) => !ok);
    const seconds = Math.round((Date.now() - this.begun) / 1000);
    const { measures } = this;
    const at = new Date().toISOString();
    const all = { asked, at, seconds, passed: failed.length === 0, measures };
    writeFileSync(`${OUT}${asked}.json`, `${JSON.stringify(all, null, 1)}\n`);
    writeFileSync(`${OUT}${asked}.md`, inWords(all, failed));
    // What was only told, or could not be measured, has passed nothing.
    const held = measures.filter(({ ok, bound }) => ok && bound !== null);
    console.log(`${held.length} passed, ${failed.length} failed, ${seconds} s`);
    console.log(`The report: target/gates/${asked}.md`);
    return failed.length === 0;
  }
}

function shown(value) {
  if (value === null) return '–';
  return typeof value === 'number' ? String(Number(value.toPrecision(4))) : String(value);
}

const cell = (text) => String(text ?? '').replaceAll('|', '\\|').replaceAll('\n', ' ');

function inWords({ asked, at, seconds, measures }, failed) {
  const head = failed.length === 0 ? 'Everything held.' : `**${failed.length} did not hold.**`;
  const row = ({ suite, id, value, bound, ok, what, why }) => {
    const mark = ok ? (bound === null ? '' : 'held') : '**not held**';
    const cells = [`${suite}.${id}`, what, shown(value), bound, mark, why];
    return `| ${cells.map(cell).join(' | ')} |`;
  };
  const table = (rows) => [
    '| measure | what | value | bound | | why |',
    '|---|---|--:|---|---|---|',
    ...rows.map(row),
    '',
  ];
  const lines = [`# Gates: ${asked}`, '', `${head} ${at}, ${seconds} s.`, ''];
  if (failed.length > 0) lines.push('## Not held', '', ...table(failed));
  for (const suite of new Set(measures.map((measure) => measure.suite))) {
    const own = measures.filter((measure) => measure.suite === suite);
    lines.push(`## ${suite[0].toUpperCase()}${suite.slice(1)}`, '', ...table(own));
  }
  return `${lines.join('\n')}`;
}
