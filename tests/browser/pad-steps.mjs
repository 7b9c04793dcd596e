// What the code pad's browser tests share: a scheduled coding interview, and steps in the pad.
import { button, PASSWORD, request, until } from './call.mjs';

export const LAPTOP = { width: 1366, height: 768 };
export const pad = (page) => page.getByRole('region', { name: 'Code pad' });
export const editor = (page) => page.getByRole('textbox', { name: 'Shared code' });
export const results = (page) => page.getByRole('region', { name: 'Output and examples' });
export const cursorOf = (page, name) => pad(page).locator(`[data-name="${name}"]`);

// The lines that an editor has rendered, which are all of a short text.
export async function codeIn(textbox) {
  return (await textbox.locator('.cm-line').allTextContents()).join('\n');
}

export function shows(page, part) {
  return until(`the code ${part}`, async () => (await codeIn(editor(page))).includes(part));
}

// Replaces the code as a paste does, without automatic indents and brackets.
export async function write(page, code) {
  await editor(page).click();
  await page.keyboard.press('ControlOrMeta+a');
  await paste(page, code);
}

export function paste(page, text) {
  return editor(page).evaluate((element, pasted) => {
    const event = new Event('paste', { bubbles: true, cancelable: true });
    event.clipboardData = { getData: (type) => (type === 'text/plain' ? pasted : '') };
    element.dispatchEvent(event);
  }, text);
}

export async function chooseLanguage(page, label) {
  await pad(page).getByLabel('Language').selectOption({ label });
  await saved(page);
}

export const saved = (page) => pad(page).getByText('Saved', { exact: true }).waitFor();

// Runs the code, and waits until the run is recorded.
export async function run(page) {
  const recorded = page.waitForResponse((response) => response.url().endsWith('/pad/runs'), {
    timeout: 180_000,
  });
  await button(pad(page), 'Run').click();
  await recorded;
}

export async function signIn(page, email) {
  await page.getByLabel('Email').fill(email);
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await button(page, 'Sign in').click();
}

export async function enterAsGuest(page, link) {
  await page.goto(link);
  await page.waitForURL('**/rooms/*');
}

// Sets up the server and a position with the coding kit. `schedule` creates its interview.
export async function createPosition(server, url, interviewerNames) {
  const account = (name) => {
    const email = `${name.split(' ')[0].toLowerCase()}@example.org`;
    return { email, display_name: name, password: PASSWORD };
  };
  const setup = { token: server.setupLink().split('#').at(-1), organisation: 'Lighthouse' };
  const admin = await request(url, 'POST', '/setup', { ...setup, ...account('Amara Osei') });
  const api = (method, path, body) => request(url, method, path, body, admin.access_token);
  const staff = [];
  for (const name of interviewerNames) {
    const { id } = await api('POST', '/people', { ...account(name), role: 'interviewer' });
    staff.push({ id, name, email: account(name).email });
  }
  const interviewers = staff.map(({ id }) => id);
  const rounds = [{ id: 'one', title: 'Technical', minutes: 45, interviewers }];
  const opening = { title: 'Backend engineer', kit_id: 'coding', rounds };
  const position = `/positions/${(await api('POST', '/positions', opening)).id}`;
  const candidate = { name: 'Ada Testwell', email: 'ada@example.org' };
  const candidates = [{ email: candidate.email, name: candidate.name }];
  await api('POST', `${position}/candidates`, { candidates });
  candidate.id = (await api('GET', position)).people[0].person_id;

  async function schedule() {
    const time = { starts_at: new Date(Date.now() + 120_000).toISOString(), time_zone: 'UTC' };
    const body = { candidate: candidate.id, round: 'one', lead: interviewers[0], ...time };
    return (await api('POST', `${position}/interviews`, body)).interview_id;
  }
  return { api, staff, candidate, schedule };
}

export async function apiAs(url, { email }) {
  const login = await request(url, 'POST', '/auth/login', { email, password: PASSWORD });
  return (method, path, body) => request(url, method, path, body, login.access_token);
}
