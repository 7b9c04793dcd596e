// Types what the handbook says. Every ```sh block of its pages runs against the built binary, in order, on a machine
// of its own in a temporary directory; ```toml blocks are read as settings. A comment before a block, which readers do
// not see, says how:
//
//   (none), or <!-- run -->              Greenroom is installed here, set up, and runs
//   <!-- run: anew -->                   the same, on a new machine that the following blocks go on with
//   <!-- run: fresh -->                  on another machine, where it runs and nobody has set it up
//   <!-- run: joining -->                on another machine that has no data yet; TOKEN is what a block before printed
//   <!-- run: elsewhere -->              on a machine without Greenroom's files; it ends when the node listens
//   <!-- run: ends with 0 or 1 -->       either is right, for instance where a check may fail on a machine of tests
//   <!-- run: in FILE -->                another test types these lines; they have to stand in it
//   <!-- not run: REASON -->
//
// It also looks whether links lead somewhere, and whether the messages that the pages quote are the program's.
//
//   GREENROOM_BIN=target/debug/greenroom node tests/handbook/run.mjs [PAGE]...
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { blocks, handbook } from '../../assets/web/build/handbook.mjs';

const ROOT = new URL('../../', import.meta.url).pathname;
const BINARY = resolve(process.env.GREENROOM_BIN ?? join(ROOT, 'target/debug/greenroom'));
const PASSWORD = 'a bridge over four rivers';
// A debug build on a busy machine needs seconds for what people wait a moment for.
const PATIENCE_MS = 120_000;
const STAND_INS = ['sudo', 'sudoedit', 'systemctl', 'journalctl', 'service'];

const wanted = process.argv.slice(2);
const work = mkdtempSync(join(tmpdir(), 'greenroom-handbook-'));
const machines = [];
let [passed, failed] = [0, 0];

// A folder that stands for a machine with Greenroom's package: settings, data, and the commands of its system.
class Machine {
  constructor(settings) {
    this.root = join(work, String(machines.length));
    machines.push(this);
    const folders = ['bin', 'etc/greenroom', 'var/lib', 'mnt/backup/greenroom', 'tmp', 'home'];
    for (const folder of folders) mkdirSync(join(this.root, folder), { recursive: true });
    symlinkSync(BINARY, join(this.root, 'bin/greenroom'));
    for (const name of STAND_INS) symlinkSync(join(ROOT, 'tests/handbook/stand-in.sh'), join(this.root, 'bin', name));
    // What the pages take for granted.
    writeFileSync(join(this.root, 'home/password.txt'), `${PASSWORD}\n`);
    writeFileSync(join(this.root, 'etc/greenroom/oidc-secret'), 'secret\n');
    if (!settings) return;
    const lines = [
      'listen = "127.0.0.1:0"',
      'cluster_listen = "127.0.0.1:0"',
      `data_dir = "${this.root}/var/lib/greenroom"`,
      'tls.local_authority = true',
    ];
    writeFileSync(join(this.root, 'etc/greenroom/greenroom.toml'), `${lines.join('\n')}\n`);
  }

  type(text) {
    const env = { HOME: join(this.root, 'home'), PATH: `${this.root}/bin:${process.env.PATH}`, MACHINE: this.root };
    if (existsSync(join(this.root, 'etc/greenroom/greenroom.toml'))) {
      env.GREENROOM_CONFIG = join(this.root, 'etc/greenroom/greenroom.toml');
    } else {
      Object.assign(env, { GREENROOM_LISTEN: '127.0.0.1:0', GREENROOM_CLUSTER_LISTEN: '127.0.0.1:0' });
    }
    const here = text
      .replaceAll('/usr/lib/greenroom/service', 'service')
      .replace(/(?<![\w/.])\/(etc\/greenroom|var\/lib\/greenroom|mnt|tmp)\b/g, `${this.root}/$1`);
    const stdio = ['ignore', 'pipe', 'pipe'];
    const options = { cwd: join(this.root, 'home'), env, stdio, encoding: 'utf8', timeout: PATIENCE_MS };
    const done = spawnSync('bash', ['-euo', 'pipefail', '-c', here], options);
    return { status: done.status ?? String(done.error ?? done.signal), said: done.stdout + done.stderr, out: done.stdout };
  }

  // Where its node listens.
  url() {
    const log = readFileSync(join(this.root, 'log'), 'utf8');
    return log.match(/^listening (\S+)$/gm).at(-1).split(' ')[1];
  }

  // Nobody needs it any more, so it gets no time for a goodbye.
  end() {
    const file = join(this.root, 'pid');
    if (!existsSync(file)) return;
    try {
      process.kill(Number(readFileSync(file, 'utf8')), 'SIGKILL');
    } catch {
      // It has ended by itself.
    }
    rmSync(file);
  }
}

function installed(isSetUp) {
  const machine = new Machine(true);
  const steps = ['systemctl start greenroom'];
  if (isSetUp) steps.push('greenroom setup --email ada@example.org --name Ada --password-file password.txt');
  const { status, said } = machine.type(steps.join('\n'));
  if (status !== 0) throw new Error(`no machine: ${said}`);
  if (isSetUp) machine.type('greenroom person add --email noor@example.org --name Noor --role candidate');
  return machine;
}

function check(name, wrong) {
  if (wrong === null) {
    passed += 1;
    return;
  }
  failed += 1;
  console.log(`WRONG ${name}\n${wrong.trim().replace(/^/gm, '      ')}`);
}

// What a page has left behind for its next block.
class Reader {
  machine = null;
  token = '';

  read({ language, text, note }) {
    const how = note ?? 'run';
    if (language === '') return 'the block does not say which language it is in';
    if (/^not run: ./.test(how)) return null;
    if (language === 'toml') return this.settings(text);
    if (language !== 'sh') return null;
    const elsewhere = /^run: in (\S+)$/.exec(how);
    if (elsewhere) return this.typedIn(elsewhere[1], text);
    if (how === 'run: elsewhere') return this.untilItListens(text);
    if (how === 'run: fresh') return this.ends(installed(false), text, [0]);
    if (how === 'run: joining') return this.join(text);
    const codes = /^run: ends with ([\d or]+)$/.exec(how);
    if (how === 'run: anew') this.machine = null;
    else if (how !== 'run' && !codes) return `nobody knows what <!-- ${how} --> means`;
    this.machine ??= installed(true);
    return this.ends(this.machine, text, codes ? codes[1].split(' or ').map(Number) : [0]);
  }

  ends(machine, text, codes) {
    const { status, said, out } = machine.type(text);
    this.token = out.trim().split(/\s+/).at(-1);
    return codes.includes(status) ? null : `${text}\n-> ${status}\n${said}`;
  }

  settings(text) {
    const machine = new Machine(false);
    writeFileSync(join(machine.root, 'home/settings.toml'), text);
    const { status, said } = machine.type('greenroom --config settings.toml config show');
    return status === 0 ? null : `${text}\n-> ${status}\n${said}`;
  }

  typedIn(file, text) {
    const test = readFileSync(join(ROOT, file), 'utf8');
    const missing = text.split('\n').filter((line) => !test.includes(line));
    return missing.length === 0 ? null : `${file} does not type: ${missing.join('\n')}`;
  }

  untilItListens(text) {
    const { said } = new Machine(false).type(`${text} > node.log 2>&1 & node=$!
      until grep -q '^listening' node.log; do kill -0 $node; sleep 0.1; done
      kill $node; wait $node; cat node.log`);
    return /^listening/m.test(said) ? null : `${text}\n${said}`;
  }

  join(text) {
    const other = new Machine(true);
    const here = text.replaceAll('https://10.0.0.5', this.machine.url()).replaceAll('TOKEN', this.token);
    return this.ends(other, here, [0]);
  }
}

// Messages stand in the first column of tables about what can go wrong, with `…` for what differs; so do numbers.
function messages(page) {
  const rows = [...readFileSync(join(ROOT, page.file), 'utf8').matchAll(/^\| (.*?) \|/gm)].map(([, cell]) => cell);
  const spans = rows.flatMap((cell) => [...cell.matchAll(/`([^`]*)`/g)].map(([, text]) => text));
  return spans.filter((text) => /[a-z] [a-z]/.test(text));
}

// Every sentence of the program, with lines put together that the sources break.
function sentences(folder) {
  return readdirSync(join(ROOT, folder), { withFileTypes: true }).map((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return sentences(path);
    if (!/\.(rs|ts|html|json|ftl)$/.test(entry.name)) return '';
    const text = readFileSync(join(ROOT, path), 'utf8');
    return text.replace(/\\\n\s*/g, '').replace(/' \+\n\s*'/g, '').replaceAll('\\"', '"');
  }).join('\n');
}

function links(page, pages) {
  const known = new Map(pages.map((one) => [one.file, one.headings.map(({ id }) => id)]));
  const dead = page.links.filter(({ file, anchor }) =>
    !existsSync(join(ROOT, file)) || (anchor && known.has(file) && !known.get(file).includes(anchor)));
  return dead.length === 0 ? null : `links that lead nowhere: ${dead.map(({ href }) => href).join(', ')}`;
}

try {
  const pages = handbook();
  const program = ['src', 'assets/web/src', 'assets/web/messages/en'].map(sentences).join('\n');
  const files = ['docs/handbook', 'docs/reference'].flatMap((folder) =>
    readdirSync(join(ROOT, folder)).filter((name) => name !== 'img').map((name) => `${folder}/${name}`));
  const unlisted = files.filter((file) => !pages.some((page) => page.file === file));
  check('index.md names every page', unlisted.length === 0 ? null : `not these: ${unlisted.join(', ')}`);
  for (const name of wanted) check(name, pages.some((page) => page.name === name) ? null : 'there is no such page');
  for (const page of pages) {
    if (wanted.length > 0 && !wanted.includes(page.name)) continue;
    check(`${page.file}: links`, links(page, pages));
    for (const text of messages(page)) {
      const said = text.split(/…|\d+/).every((part) => program.includes(part.trim()));
      check(`${page.file}: a message`, said ? null : `nothing says \`${text}\``);
    }
    const reader = new Reader();
    const own = files.includes(page.file) ? blocks(page.file) : [];
    for (const block of own) check(page.file, reader.read(block));
    for (const machine of machines) machine.end();
  }
} finally {
  for (const machine of machines) machine.end();
  rmSync(work, { recursive: true, force: true });
}
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
