// Proxies in front, as docs/handbook/proxy.md writes them, and as people write them who have not read
// it.
import assert from 'node:assert/strict';
import { execFile, execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { Browser, screenshot } from './browser.mjs';
import { Server } from './server.mjs';
import { begin, setUp, signIn } from './visit.mjs';

const NAME = 'rooms.greenroom.test';
const FLAGS = [`--host-resolver-rules=MAP ${NAME} 127.0.0.1`, '--ignore-certificate-errors'];
const DOCS = readFileSync(new URL('../../docs/handbook/proxy.md', import.meta.url), 'utf8');
const exec = promisify(execFile);
const READY_MS = 30_000;
const WEBSOCKETS = `proxy_http_version 1.1;
  proxy_set_header Upgrade $http_upgrade;
  proxy_set_header Connection "upgrade";`;

const dir = mkdtempSync(join(tmpdir(), 'greenroom-proxy-'));
const ends = [];
after(async () => {
  for (const end of ends.reverse()) await end();
  rmSync(dir, { recursive: true, force: true });
});

// What stands in the docs in a block of this kind.
function example(kind) {
  const found = new RegExp(`\`\`\`${kind}\n([^]*?)\`\`\``).exec(DOCS);
  assert.ok(found, `docs/handbook/proxy.md has an example for ${kind}`);
  return found[1];
}

function isThere(program) {
  try {
    execFileSync('sh', ['-c', `command -v ${program}`], { stdio: 'pipe' });
    return true;
  } catch {
    return false;
  }
}

async function freePort() {
  const server = createServer();
  await new Promise((ready) => server.listen(0, '127.0.0.1', ready));
  const { port } = server.address();
  await new Promise((done) => server.close(done));
  return port;
}

function certificate() {
  const [cert, key] = [join(dir, 'cert.pem'), join(dir, 'key.pem')];
  const subject = ['-subj', `/CN=${NAME}`, '-addext', `subjectAltName=DNS:${NAME}`];
  const made = ['-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes'];
  execFileSync('openssl', ['req', ...made, ...subject, '-keyout', key, '-out', cert], {
    stdio: 'pipe',
  });
  return { cert, key };
}

// Runs a proxy until the tests end; it is up when it takes connections.
async function run(program, args, port) {
  const env = { ...process.env, XDG_DATA_HOME: dir, XDG_CONFIG_HOME: dir };
  const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'pipe'] });
  let said = '';
  child.stdout.on('data', (chunk) => (said += chunk));
  child.stderr.on('data', (chunk) => (said += chunk));
  const gone = new Promise((done) => child.once('exit', done));
  ends.push(async () => {
    child.kill('SIGTERM');
    await gone;
  });
  const until = Date.now() + READY_MS;
  for (;;) {
    try {
      const found = `${NAME}:${port}:127.0.0.1`;
      const url = `https://${NAME}:${port}/livez`;
      return await exec('curl', ['-sk', '-m', '5', '--resolve', found, url]);
    } catch (error) {
      if (child.exitCode !== null || Date.now() > until) throw new Error(said, { cause: error });
    }
  }
}

async function nginx(block, port) {
  const { cert, key } = certificate();
  const inner = block
    .replace('listen 443 ssl', `listen 127.0.0.1:${port} ssl`)
    .replace('listen 80;', `listen 127.0.0.1:${await freePort()};`)
    .replace('/etc/ssl/rooms.pem', cert)
    .replace('/etc/ssl/rooms.key', key);
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (kind) => `${kind}_temp_path ${join(dir, kind)};`,
  );
  const http = ['access_log off;', ...temporary, inner].join('\n');
  const user = process.getuid() === 0 ? 'user root;' : '';
  const file = join(dir, `nginx-${port}.conf`);
  const top = `${user} daemon off; error_log stderr; pid ${join(dir, `${port}.pid`)};`;
  writeFileSync(file, `${top}\nevents {}\nhttp {\n${http}\n}\n`);
  await run('nginx', ['-p', dir, '-c', file], port);
}

async function caddy(block, port) {
  const { cert, key } = certificate();
  const site = block.replace('rooms.example.org {', `https://${NAME}:${port} {\n  tls ${cert} ${key}`);
  const file = join(dir, `Caddyfile-${port}`);
  writeFileSync(file, `{\n  admin off\n  auto_https disable_redirects\n}\n${site}`);
  await run('caddy', ['run', '--adapter', 'caddyfile', '--config', file], port);
}

const APACHE_MODULES = '/usr/lib/apache2/modules';

async function apache(block, port) {
  const { cert, key } = certificate();
  const plain = await freePort();
  const inner = block
    .replace('*:443', `127.0.0.1:${port}`)
    .replace('*:80', `127.0.0.1:${plain}`)
    .replace('/etc/ssl/rooms.pem', cert)
    .replace('/etc/ssl/rooms.key', key);
  const modules = ['mpm_event', 'authz_core', 'alias', 'headers', 'proxy', 'proxy_http', 'ssl'];
  const lines = [
    ...modules.map((name) => `LoadModule ${name}_module ${APACHE_MODULES}/mod_${name}.so`),
    `ServerRoot ${dir}`,
    `DefaultRuntimeDir ${dir}`,
    `PidFile ${join(dir, `apache-${port}.pid`)}`,
    `ErrorLog ${join(dir, 'apache.log')}`,
    ...(process.getuid() === 0 ? ['User www-data', 'Group www-data'] : []),
    ...[port, plain].map((number) => `Listen 127.0.0.1:${number}`),
    inner,
  ];
  const file = join(dir, `apache-${port}.conf`);
  writeFileSync(file, `${lines.join('\n')}\n`);
  await run('apache2', ['-DFOREGROUND', '-f', file], port);
}

async function traefik(block, port) {
  const file = join(dir, `traefik-${port}.yml`);
  writeFileSync(file, block.replace('rooms.example.org', NAME));
  const entry = `--entrypoints.websecure.address=127.0.0.1:${port}`;
  const quiet = ['--global.checknewversion=false', '--global.sendanonymoususage=false'];
  await run('traefik', [entry, `--providers.file.filename=${file}`, ...quiet], port);
}

// A server behind a proxy, and somebody who has set it up through that.
async function behind(proxy, block, settings) {
  const port = await freePort();
  const origin = `https://${NAME}:${port}`;
  const server = new Server(settings(origin));
  ends.push(() => server.remove());
  await server.start();
  await proxy(block.replaceAll('127.0.0.1:8080', new URL(server.url).host), port);
  const browser = await Browser.open(origin, { flags: FLAGS, full: false });
  ends.push(() => browser.close());
  const page = await browser.person();
  await page.goto(`${origin}/signin`);
  return { server, origin, page, room: await setUp(page, server) };
}

// What an admin is told to set.
async function fixes(page, origin) {
  await page.goto(`${origin}/people`);
  await page.getByRole('heading', { name: 'People' }).waitFor();
  await page.getByRole('table').waitFor();
  return page.evaluate(async () => {
    const { items } = await (await fetch('/api/v1/admin/notices')).json();
    return items.map((item) => item.fix);
  });
}

async function inviteLink(page) {
  await page.getByRole('button', { name: 'Add person' }).first().click();
  await page.getByLabel('Name', { exact: true }).fill('Sam');
  await page.getByLabel('Email').fill('sam@example.org');
  await page.getByRole('dialog').getByRole('button', { name: 'Add person' }).click();
  return page.getByRole('textbox', { name: 'Invite link' }).inputValue();
}

function metrics(page) {
  return page.evaluate(async () => (await fetch('/metrics', { credentials: 'omit' })).status);
}

const DOCUMENTED = (origin) => {
  const proxies = /trusted_proxies = \["(.*)"\]/.exec(example('toml'))[1];
  return { GREENROOM_PUBLIC_URL: origin, GREENROOM_TRUSTED_PROXIES: proxies };
};
const NOTHING = () => ({});

for (const [name, proxy, kind] of [
  ['nginx', nginx, 'nginx'],
  ['caddy', caddy, 'caddyfile'],
  ['apache2', apache, 'apache'],
  ['traefik', traefik, 'yaml'],
]) {
  // Distributions do not package Traefik, so tests/nightly.sh installs it and sets this.
  if (name === 'traefik' && !process.env.WITH_TRAEFIK) continue;
  const skip = isThere(name) ? false : `${name} is not installed`;

  test(`${name} as documented`, { skip }, async () => {
    const { origin, page, room } = await behind(proxy, example(kind), DOCUMENTED);
    await signIn(page, origin, `/rooms/${room}`);
    await begin(page);
    const cookies = await page.context().cookies();
    assert.ok(cookies.length >= 2 && cookies.every((cookie) => cookie.secure), 'cookies are safe');
    assert.equal(await metrics(page), 401);
    assert.deepEqual(await fixes(page, origin), []);
    assert.ok((await inviteLink(page)).startsWith(`${origin}/invite#`));
  });

  test(`${name} as documented, and nothing set here`, { skip }, async () => {
    const { server, origin, page, room } = await behind(proxy, example(kind), NOTHING);
    await signIn(page, origin, `/rooms/${room}`);
    await begin(page);
    assert.equal(await metrics(page), 401, 'whoever comes through a proxy is not this machine');
    const [proxies, url] = await fixes(page, origin);
    assert.equal(proxies, 'trusted_proxies = ["127.0.0.1"]');
    assert.match(url, /^public_url = /);
    assert.match(server.stderr, /trusted_proxies = \["127\.0\.0\.1"\]/);
    assert.ok((await inviteLink(page)).startsWith(`${origin}/invite#`), 'the page knows its address');
  });
}

const BARE = `server {
  listen 443 ssl;
  ssl_certificate /etc/ssl/rooms.pem;
  ssl_certificate_key /etc/ssl/rooms.key;
  location / {
    proxy_pass http://127.0.0.1:8080;
  }
}`;
const skip = isThere('nginx') ? false : 'nginx is not installed';

test('nginx that passes no sockets on: the room and the admin page say why', { skip }, async () => {
  const { server, origin, page, room } = await behind(nginx, BARE, NOTHING);
  await signIn(page, origin, `/rooms/${room}`);
  await page.getByText('does not forward WebSockets').waitFor();
  await screenshot(page, 'room-blocked');
  assert.match(server.stderr, /nginx needs: proxy_http_version 1\.1/);
  assert.equal(await metrics(page), 401);
  assert.ok((await fixes(page, origin)).some((fix) => fix.includes('Upgrade $http_upgrade')));
  await screenshot(page, 'notices');
});

test('nginx that keeps the name to itself: rooms open all the same', { skip }, async () => {
  const block = BARE.replace('8080;', `8080;\n  ${WEBSOCKETS}`);
  const { origin, page, room } = await behind(nginx, block, NOTHING);
  await signIn(page, origin, `/rooms/${room}`);
  await begin(page);
  assert.equal(await metrics(page), 401);
});
