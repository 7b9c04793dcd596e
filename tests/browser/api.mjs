// Calls the API as the person who is signed in on this page, to prepare what a test is not about.
import assert from 'node:assert/strict';

export const apiOf = (page, origin) => async (method, path, data) => {
  const csrf = (await page.context().cookies()).find(({ name }) => name.endsWith('csrf'));
  const options = { method, data, headers: { 'X-CSRF-Token': csrf?.value ?? '' } };
  const response = await page.request.fetch(`${origin}/api/v1${path}`, options);
  assert.ok(response.ok(), `${method} ${path}: ${await response.text()}`);
  return response.status() === 204 ? null : response.json();
};
