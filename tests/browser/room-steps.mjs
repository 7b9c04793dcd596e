// The steps that people take in a live interview's room, for tests that pass through it.
const button = (page, name) => page.getByRole('button', { name, exact: true });
const inState = (page, state) => page.locator(`[data-room="${state}"]`).waitFor();

export const consentBox = (page) => page.getByRole('checkbox', { name: 'Transcribe what I say' });
export const notes = (page) => page.getByRole('textbox', { name: 'Your notes', exact: true });

// Waits for the candidate's lobby or the staff's briefing.
export const inLobby = (page) => page.locator('[data-join]').waitFor();

// A candidate agrees to transcription. Joining without this declines it, and turns typing off.
export async function agree(page) {
  const saved = page.waitForResponse(
    (response) => response.url().endsWith('/consent') && response.request().method() === 'POST',
  );
  await consentBox(page).check();
  await saved;
}

// Chooses from "More options" in the lobby, or from "More" in the room.
export async function fromMenu(page, name) {
  await page.getByRole('button', { name: /^More( options)?$/ }).last().click();
  await button(page, name).click();
}

// Enters the room without a call. It needs no devices, and the interview does not start by itself.
export async function join(page) {
  await inLobby(page);
  await fromMenu(page, 'Join without audio or video');
  await page.locator('[data-room]').waitFor();
}

// Joins the built-in call, also if the appointment has a meeting link. It does not wait for the
// connection, because a candidate connects only once an interviewer has.
export async function joinCall(page) {
  const venue = await page.locator('[data-join]').getAttribute('data-join');
  if (venue !== 'call') await fromMenu(page, 'Use the built-in call');
  await button(page, 'Join interview').click();
}

// Opens a tab of the side panel: Guide, Transcript, Scorecard, CV, Chat, or a candidate's Answer.
export async function openTab(page, name) {
  await page.locator('[data-room]').waitFor();
  const tab = page.getByRole('tab', { name: new RegExp(`^${name}`) });
  if (!(await tab.isVisible())) {
    await page.getByRole('button', { name: /^(Chat|Side panel)(,|$)/ }).click();
  }
  await tab.click();
}

// An interviewer who has joined starts by hand, and confirms if it is early.
export async function start(page) {
  await openTab(page, 'Guide');
  await button(page, 'Start interview').click();
  const early = button(page, 'Start now');
  await early.or(page.locator('[data-room="live"]')).first().waitFor();
  if (await early.isVisible()) await early.click();
  await inState(page, 'live');
}

// Asks the first or the next planned question, and returns its text.
export async function nextQuestion(page) {
  await openTab(page, 'Guide');
  const next = page.getByRole('button', { name: /^(Ask the first question|Next question)$/ });
  const text = await next.getAttribute('title');
  await next.click();
  await page.getByRole('heading', { name: text }).waitFor();
  return text;
}

// Asks a question of the interviewer's own.
export async function ask(page, text) {
  await openTab(page, 'Guide');
  const field = page.getByLabel('Your question');
  if (!(await field.isVisible())) await button(page, 'All questions').click();
  await field.fill(text);
  await button(page, 'Ask').click();
}

// A candidate who has agreed types an answer to the open question.
export async function answer(page, text) {
  await openTab(page, 'Answer');
  await page.getByLabel('Your answer', { exact: true }).fill(text);
  await button(page, 'Send').click();
}

// Replaces the notes on the current question, and waits until the server has them.
export async function writeNote(page, text) {
  await openTab(page, 'Guide');
  await notes(page).fill(text);
  await page.locator('[data-notes="saved"]').first().waitFor();
}

export async function chat(page, text) {
  await openTab(page, 'Chat');
  await page.getByLabel('Message', { exact: true }).fill(text);
  await button(page, 'Send message').click();
}

// Ends the interview, and waits for this interviewer's scorecard.
export async function endForEveryone(page) {
  await button(page, 'End interview').first().click();
  await button(page, 'End for everyone').click();
  await page.waitForURL('**/scorecards/*');
}
