// Writes a binary's SBOM (CycloneDX) and licence notices.
//
//     node packaging/bill.mjs BINARY TARGET FOLDER
//
// cargo-cyclonedx and cargo-about describe the crates (packaging/tools.sh installs them). This adds
// what they cannot see: the bundled C libraries, the npm packages in the web app and the libraries
// in those, Rust's standard library, and the crates' further licence files.
import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { execFileSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { furtherNotices } from './crate-notices.mjs';
import { linkedLibraries } from './linked.mjs';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
// C that a crate brings along: programs that look for known faults know it by these names.
const C_PARTS = [
  {
    crate: 'libsqlite3-sys',
    file: 'sqlite3/sqlite3.h',
    version: /define SQLITE_VERSION\s+"([^"]+)"/,
    name: 'sqlite',
    licence: { license: { name: 'Public domain' } },
    names: (version) => ({
      purl: `pkg:generic/sqlite@${version}`,
      cpe: `cpe:2.3:a:sqlite:sqlite:${version}:*:*:*:*:*:*:*`,
    }),
  },
  {
    crate: 'aws-lc-sys',
    file: 'aws-lc/include/openssl/base.h',
    version: /define AWSLC_VERSION_NUMBER_STRING\s+"([^"]+)"/,
    name: 'aws-lc',
    licence: { expression: 'ISC AND Apache-2.0 AND MIT AND BSD-3-Clause' },
    names: (version) => ({ purl: `pkg:github/aws/aws-lc@v${version}` }),
  },
];

const cargo = (...args) =>
  execFileSync('cargo', args, { cwd: ROOT, maxBuffer: 1 << 28, encoding: 'utf8' });

// The npm packages in the page, with their licences.
async function pagePackages() {
  const folder = mkdtempSync(join(tmpdir(), 'greenroom-bill-'));
  try {
    const vite = new URL('../assets/web/node_modules/vite/dist/node/index.js', import.meta.url);
    const { build } = await import(vite).catch(() => {
      throw new Error('the web app\'s packages are missing; run `npm ci` in assets/web');
    });
    const root = join(ROOT, 'assets/web');
    const license = { fileName: 'licences.json' };
    await build({ root, logLevel: 'error', build: { outDir: folder, emptyOutDir: true, license } });
    const read = (file) => JSON.parse(readFileSync(join(folder, file), 'utf8'));
    return [...read(license.fileName), ...read('runtime-licences.json')];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function compiledCrates(target) {
  const args = ['metadata', '--locked', '--format-version', '1', '--filter-platform', target];
  const { packages } = JSON.parse(cargo(...args));
  const tree = ['tree', '--locked', '--target', target, '--edges', 'normal', '--prefix', 'none'];
  const compiled = new Set(cargo(...tree, '--package', 'greenroom', '--color', 'never').match(/^\S+ v\S+/gm));
  return packages.filter((crate) => compiled.has(`${crate.name} v${crate.version}`));
}

function standardLibrary() {
  const version = execFileSync('rustc', ['--version'], { encoding: 'utf8' }).split(' ')[1];
  const text = 'Copyright (c) The Rust Project Contributors. Used under the Apache License 2.0, above.';
  const purl = `pkg:generic/rust-std@${version}`;
  return { name: 'rust-std', version, identifier: 'Apache-2.0 OR MIT', text, purl };
}

function cComponents(packages) {
  return C_PARTS.map((part) => {
    const crate = packages.find((found) => found.name === part.crate);
    const text = readFileSync(join(dirname(crate.manifest_path), part.file), 'utf8');
    const version = part.version.exec(text)?.[1];
    if (!version) throw new Error(`${part.file} of ${part.crate} does not name a version`);
    const names = part.names(version);
    const about = { type: 'library', 'bom-ref': names.purl, name: part.name, version };
    return { ...about, scope: 'required', licenses: [part.licence], ...names };
  });
}

function crateSbom(target, crates) {
  const options = ['--format', 'json', '--spec-version', '1.5', '--no-build-deps'];
  cargo('cyclonedx', ...options, '--target', target, '--override-filename', 'sbom.cdx');
  // The tool writes beside every Cargo.toml, and names the root package by its path.
  const file = join(ROOT, 'sbom.cdx.json');
  const sbom = JSON.parse(readFileSync(file, 'utf8').replaceAll(/path\+file:[^#"]*#/g, ''));
  rmSync(file);
  for (const member of readdirSync(join(ROOT, 'src'), { withFileTypes: true })) {
    if (member.isDirectory()) rmSync(join(ROOT, 'src', member.name, 'sbom.cdx.json'), { force: true });
  }
  // It also lists optional dependencies that are not compiled.
  const compiled = new Set(crates.map((crate) => `${crate.name} v${crate.version}`));
  for (const crate of sbom.components) {
    if (!compiled.has(`${crate.name} v${crate.version}`)) crate.scope = 'excluded';
  }
  return sbom;
}

const [binary, target, folder] = process.argv.slice(2);
if (!folder) {
  console.error('usage: node packaging/bill.mjs BINARY TARGET FOLDER');
  process.exit(2);
}
// cargo-about runs offline and reads every platform's crates. A build downloads only its own.
cargo('fetch', '--locked');
const crates = compiledCrates(target);
const pages = [...(await pagePackages()), ...linkedLibraries(), standardLibrary()];
const sbom = crateSbom(target, crates);
const digest = createHash('sha256').update(readFileSync(binary)).digest('hex');
sbom.metadata.component.hashes = [{ alg: 'SHA-256', content: digest }];
sbom.components.push(
  ...cComponents(crates),
  ...pages.map(({ name, version, identifier, ...page }) => {
    const purl = page.purl ?? `pkg:npm/${name.replace('@', '%40')}@${version}`;
    const licenses = identifier ? [{ expression: identifier }] : [];
    return { type: 'library', 'bom-ref': purl, name, version, scope: 'required', licenses, purl };
  }),
);
writeFileSync(join(folder, 'sbom.cdx.json'), JSON.stringify(sbom, null, 1) + '\n');

const about = ['generate', '--frozen', '--fail', '--config', 'packaging/about.toml'];
const line = '='.repeat(78);
const found = cargo('about', ...about, '--target', target, 'packaging/notices.hbs');
const notices = [
  found,
  ...furtherNotices(crates, found).map(({ title, text }) => `${line}\n${title}\n${line}\n\n${text}\n`),
  ...pages.map(
    (page) => `${line}\n${[page.name, page.version].join(' ').trim()}${page.purl ? '' : ' (npm)'}\n${line}\n\n${page.text ?? page.identifier}\n`,
  ),
];
writeFileSync(join(folder, 'NOTICES.txt'), notices.join('\n'));
