// A pilot with passwords turns on single sign-on. The provider is on another site, and posts its
// response as AD FS does. `RELEASE_BINARY` runs the pilot on an earlier release.
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { after, before } from 'node:test';
import Provider from 'oidc-provider';
import { Browser } from './browser.mjs';
import { request } from './call.mjs';
import { chooseAction } from './menu.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const password = 'a long sentence that nobody guesses';
const scopes = ['openid', 'email', 'profile', 'allatclaims'];
const pilot = process.env.RELEASE_BINARY;
const server = pilot ? Server.empty() : new Server();
const web = createServer((incoming, response) => provider.callback()(incoming, response));
const people = {};
let provider;
let browser;
let admin;
let invitation;

const post = (path, body, token) => request(server.url, 'POST', path, body, token);
const read = (page, path) => page.evaluate(async (to) => (await fetch(`/api/v1${to}`)).json(), path);
const click = (page, name) => page.getByRole('button', { name, exact: true }).click();
const account = (name) => ({ email: `${name.toLowerCase()}@example.org`, display_name: name });

async function restartWithProvider(host) {
  const issuer = `http://${host}:${web.address().port}`;
  const redirect_uris = [`${server.url}/api/v1/auth/oidc/acme-id/callback`];
  provider = new Provider(issuer, {
    clients: [{ client_id: 'rooms', token_endpoint_auth_method: 'none', redirect_uris }],
    scopes,
    claims: { openid: ['sub'], email: ['email', 'email_verified'], profile: ['name'] },
    cookies: { keys: ['a key of the test'] },
    findAccount: (_context, name) => ({
      accountId: name,
      claims: () => ({ sub: name, name, email: account(name).email, email_verified: true }),
    }),
  });

  await server.stop();
  const settings = [{ name: 'Acme ID', issuer, client_id: 'rooms', scopes }];
  server.settings = { GREENROOM_AUTH_OIDC: JSON.stringify(settings) };
  server.binary = process.env.GREENROOM_BIN;
  await server.start();
}

async function open(url) {
  const page = await browser.person();
  // The provider's sample pages ask for a web font.
  await page.route(/^https:/, (route) => route.abort());
  await page.goto(new URL(url, server.url).href);
  return page;
}

async function signOn(page, name, button = 'Sign in with Acme ID') {
  const earlier = browser.trouble.length;
  await click(page, button);
  await page.getByPlaceholder('Enter any login').fill(name);
  await page.getByPlaceholder('and password').fill('any');
  await click(page, 'Sign-in');

  const callback = page.waitForRequest(/acme-id\/callback/);
  await click(page, 'Continue');
  assert.equal((await callback).method(), 'POST');
  // The requests to the provider are expected.
  browser.trouble.length = earlier;
}

async function assertKept(page, name) {
  const { person, interview } = people[name];
  const me = await read(page, '/me');
  assert.deepEqual([me.id, me.role], [person.id, person.role]);
  assert.equal((await read(page, `/interviews/${interview.id}`)).title, interview.title);
}

before(async () => {
  await new Promise((done) => web.listen(0, '127.0.0.1', done));
  server.binary = pilot ?? server.binary;
  await server.start();

  const [, token] = /\/setup#(\S+)/.exec(server.stderr);
  const ada = await post('/setup', { token, organisation: 'Acme', ...account('Ada'), password });
  const add = (name, more) => post('/people', { ...account(name), ...more }, ada.access_token);
  await add('Ben', { role: 'interviewer', password });
  await add('Cleo', { role: 'candidate', password });
  invitation = await add('Ida', { role: 'manager' });

  for (const [name, kind] of Object.entries({ Ada: 'live', Ben: 'live', Cleo: 'practice' })) {
    const login = await post('/auth/login', { email: account(name).email, password });
    const plan = { kind, title: `Pilot of ${name}`, questions: ['Why?'] };
    people[name] = { ...login, interview: await post('/interviews', plan, login.access_token) };
  }

  await restartWithProvider('localhost');
  browser = await Browser.open(server.url);
});

after(async () => {
  await browser?.close();
  await server.remove();
  web.closeAllConnections();
  web.close();
});

step('a password connects the account, with its role and interviews', async () => {
  admin = await open('/account');
  await signOn(admin, 'Ada');
  await admin.getByLabel('Your Greenroom password').fill(password);
  await browser.look(admin, 'link-account');
  await click(admin, 'Connect and sign in');

  await admin.getByText('Your organisation’s sign-in').waitFor();
  await assertKept(admin, 'Ada');
});

step('a join link survives the proof', async () => {
  const group = await post('/groups', { name: 'Nursing' }, people.Ada.access_token);
  const page = await open(group.join_url);
  await signOn(page, 'Cleo', 'Continue with Acme ID');
  await page.getByLabel('Your Greenroom password').fill(password);
  await click(page, 'Connect and sign in');

  await page.getByText('You have joined “Nursing”').waitFor();
  await assertKept(page, 'Cleo');
});

step('an invitation is accepted through the provider', async () => {
  const page = await open(invitation.invite_url);
  await page.getByRole('link', { name: 'Use my organisation’s sign-in' }).click();
  await page.getByRole('main').getByRole('link', { name: 'Sign in', exact: true }).click();
  await signOn(page, 'Ida');
  await click(page, 'Connect and sign in');

  await page.waitForURL(`${server.url}/`);
  const me = await read(page, '/me');
  assert.deepEqual([me.id, me.role], [invitation.id, 'manager']);
});

step('an admin resolves a duplicate and moves the issuer, and the owner is told', async () => {
  const double = await open('/signin');
  await signOn(double, 'Ben');
  await double.getByText('Not your account?').click();
  await click(double, 'Start with a new account');
  await double.waitForURL(`${server.url}/`);

  await restartWithProvider('127.0.0.1');
  await admin.goto(server.url);
  await admin.getByText('Are Ben and Ben the same person?').waitFor();
  await admin.goto(`${server.url}/people`);
  await admin.getByRole('heading', { name: 'Former sign-in providers' }).click();
  await admin.getByText('1 interview, 0 practices, 0 groups').waitFor();
  await browser.look(admin, 'duplicate-accounts');
  await click(admin, 'Move to new address');
  await click(admin, 'Move accounts');
  await click(admin, 'Same person');
  await click(admin, 'Move sign-in method');
  await admin.getByRole('heading', { name: 'Duplicate accounts' }).waitFor({ state: 'detached' });

  const ben = await open('/signin');
  await ben.getByLabel('Keep me signed in').check();
  await ben.route('**/me/remember', (route) => route.abort());
  await signOn(ben, 'Ben');
  await ben.getByText('Closing the browser may sign you out.').first().waitFor();
  await ben.getByRole('link', { name: 'Review sign-in methods' }).click();
  await ben.getByText('Moved here from another account: Acme ID').waitFor();
  await browser.look(ben, 'sign-in-methods');
  await assertKept(ben, 'Ben');
});

step('an admin takes an account from the wrong person, and gives it to its owner', async () => {
  const dialog = admin.getByRole('dialog').last();
  await chooseAction(admin, 'Ida', 'Sign-in methods');
  await admin.getByRole('button', { name: /^Disconnect.*Acme ID \(Ida/ }).click();
  await dialog.getByText('also loses ida@example.org').waitFor();
  await click(admin, 'Disconnect');

  await click(admin, 'Enter the owner’s address');
  await dialog.getByText('Formerly ida@example.org').waitFor();
  await dialog.getByLabel('Email').fill('ida.holm@example.org');
  await click(admin, 'Save');
  await admin.getByRole('row', { name: 'ida.holm@example.org' }).waitFor();

  const wrong = await open('/signin');
  await signOn(wrong, 'Ida');
  await wrong.waitForURL(`${server.url}/`);
  assert.notEqual((await read(wrong, '/me')).id, invitation.id);
});
