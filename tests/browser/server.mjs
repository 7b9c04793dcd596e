// The built binary as a child process: started on a prepared directory, killed without warning,
// started again.
import { execFile, spawn } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';

// A cold start takes well under a second; a machine under load may take many.
const READY_MS = 30_000;

// This process's variables without the tests' own, which the binary would refuse as unknown settings.
export function environment(settings = {}) {
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('GREENROOM_'));
  return { ...Object.fromEntries(inherited), ...settings };
}

// The data directory that this binary leaves after its first start: migrated, and not yet set up.
async function preparedDirectory(binary) {
  const { size, mtimeMs } = statSync(binary);
  const prepared = join(tmpdir(), `greenroom-prepared-${process.getuid()}-${size}-${mtimeMs}`);
  if (existsSync(prepared)) return prepared;

  const first = Server.empty();
  try {
    await first.start();
    await first.stop();

    // Otherwise every copy would ask for the same cluster port.
    const file = join(first.data, 'node.json');
    const identity = JSON.parse(readFileSync(file, 'utf8'));
    writeFileSync(file, JSON.stringify({ ...identity, port: null }));

    // The rename is atomic, and fails if a test file that runs in parallel was faster.
    renameSync(first.data, prepared);
  } catch (error) {
    if (!['ENOTEMPTY', 'EEXIST'].includes(error.code)) throw error;
  } finally {
    await first.remove();
  }
  return prepared;
}

export class Server {
  #startsEmpty = false;

  // A node for tests of a first start, or one that needs its own keys, as a cluster's founder does.
  static empty(settings, host) {
    const server = new Server(settings, host);
    server.#startsEmpty = true;
    return server;
  }

  constructor(settings = {}, host = '127.0.0.1') {
    this.settings = settings;
    this.host = host;
    const binary = process.env.GREENROOM_BIN;
    if (!binary) throw new Error('set GREENROOM_BIN to the path of the built binary');
    this.binary = binary;
    this.data = mkdtempSync(join(tmpdir(), 'greenroom-browser-'));
    this.url = null;
    this.stderr = '';
  }

  // Resolves when the node says that it answers. After the first time it takes the same port again.
  async start() {
    // A directory that a join, a restore or an earlier start has filled stays as it is.
    if (!this.#startsEmpty && readdirSync(this.data).length === 0) {
      cpSync(await preparedDirectory(this.binary), this.data, { recursive: true });
    }

    const listen = this.url ? new URL(this.url).host : `${this.host}:0`;
    // The port after it may be taken while the server is down, by any connection of this machine.
    const cluster = ['--cluster-listen', '127.0.0.1:0'];
    const args = ['--data-dir', this.data, 'serve', '--listen', listen, ...cluster];
    const env = environment({
      // A walk through the pages, each in several sizes, is more than one person does in a minute.
      RATE_LIMIT_ENABLED: 'false',
      // This is no URL, so a node downloads models only from a test's own mock.
      HF_ENDPOINT: 'no-hub',
      ...this.settings,
    });
    const child = spawn(this.binary, args, { env, stdio: ['ignore', 'pipe', 'pipe'] });
    this.child = child;
    child.stderr.on('data', (chunk) => (this.stderr += chunk));
    this.url = await new Promise((ready, failed) => {
      const late = setTimeout(
        () => failed(new Error(`not ready in time\n${this.stderr}`)),
        READY_MS,
      );
      const over = (why) => {
        clearTimeout(late);
        failed(why);
      };
      child.once('error', over);
      child.once('exit', (code) => over(new Error(`exit code ${code}\n${this.stderr}`)));
      createInterface({ input: child.stdout }).on('line', (line) => {
        const found = /^listening (https?:\/\/\S+)$/.exec(line);
        if (!found) return;
        clearTimeout(late);
        ready(found[1]);
      });
    });
    child.removeAllListeners('exit');
    return this.url;
  }

  // Runs a command on this node's data directory, and resolves to what it prints.
  async command(...words) {
    const args = ['--data-dir', this.data, ...words];
    const { stdout } = await promisify(execFile)(this.binary, args, { env: {} });
    return stdout.trim();
  }

  // SIGKILL: no farewell, no flush. Resolves when the process is gone.
  async kill() {
    await this.end('SIGKILL');
  }

  // SIGTERM: sockets hear goodbye first. Resolves when the process is gone.
  async stop() {
    await this.end('SIGTERM');
  }

  async end(signal) {
    const child = this.child;
    if (!child || child.exitCode !== null || child.signalCode !== null) return;
    const gone = new Promise((done) => child.once('exit', done));
    child.kill(signal);
    await gone;
  }

  setupLink() {
    const found = /https?:\/\/\S+\/setup#\S+/.exec(this.stderr);
    if (!found) throw new Error(`no setup link in what the server said:\n${this.stderr}`);
    return found[0];
  }

  async remove() {
    await this.kill();
    rmSync(this.data, { recursive: true, force: true });
  }
}
