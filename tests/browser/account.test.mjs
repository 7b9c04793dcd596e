// How somebody signs in: another password, a second factor, and where they are signed in.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import jsQR from 'jsqr';
import { Browser } from './browser.mjs';
import { Server } from './server.mjs';
import { codeOf } from './totp.mjs';

const PERSON = { name: 'Amara Osei', email: 'amara@example.org', password: 'a quiet river at dawn' };
const FRESH = 'seven lanterns by the sea';

const server = new Server();
let browser;

before(async () => {
  await server.start();
  browser = await Browser.open(server.url);
  const token = server.setupLink().split('#').at(-1);
  const response = await fetch(`${server.url}/api/v1/setup`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({
      token,
      organisation: 'Lighthouse',
      display_name: PERSON.name,
      email: PERSON.email,
      password: PERSON.password,
    }),
  });
  assert.equal(response.status, 201);
});

after(async () => {
  await browser?.close();
  await server.remove();
});

// What a camera sees in a picture of the page. Not inverted: many cameras do not try that.
async function scanned(locator) {
  const png = (await locator.screenshot()).toString('base64');
  const blank = await browser.program.newPage();
  const image = await blank.evaluate(async (png) => {
    const bytes = Uint8Array.from(atob(png), (char) => char.codePointAt(0));
    const bitmap = await createImageBitmap(new Blob([bytes], { type: 'image/png' }));
    const context = new OffscreenCanvas(bitmap.width, bitmap.height).getContext('2d');
    context.drawImage(bitmap, 0, 0);
    const { data, width, height } = context.getImageData(0, 0, bitmap.width, bitmap.height);
    return { data: [...data], width, height };
  }, png);
  await blank.close();
  const data = Uint8ClampedArray.from(image.data);
  return jsQR(data, image.width, image.height, { inversionAttempts: 'dontInvert' })?.data;
}

async function signIn(page, password) {
  await page.goto(`${server.url}/signin?next=/account`);
  await page.getByLabel('Email').fill(PERSON.email);
  await page.getByLabel('Password', { exact: true }).fill(password);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
}

test('another password, a second factor, and the other browser is signed out', async () => {
  const other = await browser.person();
  await signIn(other, PERSON.password);
  await other.getByRole('heading', { name: 'Active sessions' }).waitFor();

  const page = await browser.person();
  await signIn(page, PERSON.password);
  await page.getByText('this browser').waitFor();
  await browser.look(page, 'account');
  await page.getByRole('button', { name: 'Change password' }).click();
  const dialog = page.getByRole('dialog');
  await page.getByLabel('Current password', { exact: true }).fill('not this one');
  await page.getByLabel('New password', { exact: true }).fill(FRESH);
  await dialog.getByRole('button', { name: 'Change password' }).click();
  await page.getByText('this is not the password of this account').waitFor();
  await page.getByLabel('Current password', { exact: true }).fill(PERSON.password);
  await dialog.getByRole('button', { name: 'Change password' }).click();
  await page.getByText('Your other sessions have been signed out.').first().waitFor();
  await other.reload();
  await other.getByRole('button', { name: 'Sign in', exact: true }).waitFor();

  await page.getByRole('button', { name: 'Set up' }).click();
  await dialog.getByLabel('Password', { exact: true }).fill(FRESH);
  await dialog.getByRole('button', { name: 'Next' }).click();
  const secret = await dialog.getByLabel('Key').inputValue();
  const link = dialog.getByRole('link', { name: 'Open in an authenticator app on this device' });
  const uri = await link.getAttribute('href');
  assert.ok(uri.startsWith('otpauth://totp/Lighthouse:') && uri.includes(`secret=${secret}&`), uri);
  const code = dialog.getByRole('img', { name: 'QR code for your authenticator app' });
  for (const colorScheme of ['dark', 'light']) {
    await page.emulateMedia({ colorScheme });
    assert.equal(await scanned(code), uri, colorScheme);
  }
  await browser.look(page, 'account-factor');
  await dialog.getByLabel('Code', { exact: true }).fill(codeOf(secret));
  await dialog.getByRole('button', { name: 'Turn on' }).click();
  await dialog.getByText('They will not be shown again').waitFor();
  const codes = await dialog.getByRole('textbox', { name: 'Your codes' }).inputValue();
  assert.equal(codes.split('\n').length, 10);
  const saved = page.waitForEvent('download');
  await dialog.getByRole('link', { name: 'Download' }).click();
  const file = await readFile(await (await saved).path(), 'utf8');
  assert.ok(file.includes(PERSON.email) && file.includes(codes), file);
  await browser.look(page, 'account-codes');
  await dialog.getByRole('button', { name: 'I have saved these codes' }).click();
  await page.getByText('You sign in with your password and a code.').waitFor();

  // The password alone opens nothing now.
  await signIn(other, FRESH);
  const field = other.getByLabel('Code', { exact: true });
  await field.waitFor();
  await other.waitForFunction(() => document.activeElement?.name === 'code');
  await other.getByText('Lost your device and your recovery codes?').waitFor();
  await browser.look(other, 'sign-in-code');
  await field.fill('000000x');
  await other.getByRole('button', { name: 'Sign in', exact: true }).click();
  await other.getByText('This code is incorrect').waitFor();
  // No code is taken twice, and the next one is taken early: clocks differ.
  await field.fill(codeOf(secret, 1).replace(/^.../, '$& '));
  await other.getByRole('button', { name: 'Sign in', exact: true }).click();
  await other.getByText('this browser').waitFor();
  await other.getByText('Chrome on Linux').first().waitFor();

  // One login ends the other.
  await page.reload();
  await page.getByRole('button', { name: 'Sign out all other sessions' }).click();
  await page.getByRole('button', { name: 'Sign out all other sessions' }).waitFor({ state: 'detached' });
  await other.reload();
  await other.getByRole('button', { name: 'Sign in', exact: true }).waitFor();

  await page.getByRole('button', { name: 'Turn off' }).click();
  await dialog.getByLabel('Password', { exact: true }).fill(FRESH);
  await dialog.getByRole('button', { name: 'Turn off' }).click();
  await page.getByText('You sign in with your password only.').waitFor();
});
