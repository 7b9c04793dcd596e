// The crates' licence files that cargo-about leaves out. It prints one text for each declared
// licence, and so misses NOTICE files and the terms of bundled C code, ported code and data.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/**
 * A package of `cargo metadata`. Greenroom's own crates have no `source`.
 * @typedef {object} Crate
 * @property {string} name
 * @property {string} version
 * @property {string} manifest_path
 * @property {string | null} license
 * @property {string | null} source
 */

const LICENCE_FILE = /^((third[-_]party[-_])?licen[cs]e|copying|copyright|notice)(?!.*\.(rs|toml)$)/i;
const NOT_COMPILED = /^(tests|examples|benches|resources\/eml)\//;
// With this choice Greenroom takes the Apache licence, which cargo-about prints.
const DUAL_LICENCE = /^(MIT( OR |\/)Apache-2\.0|Apache-2\.0( OR |\/)MIT)$/;
const DUAL_FILE = /^licen[cs]e[-_.](apache|mit)/i;

/**
 * Each text that `printed` lacks, once, with the crates and files that have it.
 * @param {Crate[]} crates
 * @param {string} printed
 * @returns {{ title: string, text: string }[]}
 */
export function furtherNotices(crates, printed) {
  const known = withoutSpace(printed);
  /** @type {Map<string, string[]>} */
  const titles = new Map();
  for (const crate of crates.filter(({ source }) => source)) {
    const folder = dirname(crate.manifest_path);
    for (const file of readdirSync(folder, { recursive: true }).sort()) {
      if (!isNotice(crate, file) || !statSync(join(folder, file)).isFile()) continue;
      const text = readFileSync(join(folder, file), 'utf8').trim();
      if (known.includes(withoutSpace(text))) continue;
      titles.set(text, [...(titles.get(text) ?? []), `${crate.name} ${crate.version}: ${file}`]);
    }
  }
  return [...titles].map(([text, lines]) => ({ title: lines.join('\n'), text }));
}

/**
 * @param {Crate} crate
 * @param {string} file
 */
function isNotice(crate, file) {
  if (DUAL_LICENCE.test(crate.license ?? '') && DUAL_FILE.test(file)) return false;
  return (LICENCE_FILE.test(basename(file)) || /^licenses\//i.test(file)) && !NOT_COMPILED.test(file);
}

/** @param {string} text */
function withoutSpace(text) {
  return text.replaceAll(/\s/g, '');
}
