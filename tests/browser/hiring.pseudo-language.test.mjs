// All text of the hiring pages is in the catalogue, and fits when it is longer.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { apiOf } from './api.mjs';
import { enter, tour } from './pseudo-language-tour.mjs';

// The demo has no public pages. Returns the path of a booking link.
async function publishAndInvite({ page, report }) {
  const api = apiOf(page, report.origin);
  const weekly = [1, 2, 3, 4, 5].map((day) => ({ day, from: '09:00', to: '12:00' }));
  await api('PUT', '/me/availability', { time_zone: 'UTC', weekly });
  const interviewers = [(await api('GET', '/me')).id];
  const rounds = [{ id: 'first', title: 'Trial', minutes: 30, interviewers }];
  const path = `/positions/${(await api('POST', '/positions', { title: 'Cook', rounds })).id}`;
  await api('PUT', `${path}/application-page`, { enabled: true, description: 'Soups.' });
  await api('POST', `${path}/candidates`, { csv: 'Noor Haddad, noor@example.org' });
  const candidate = (await api('GET', path)).people[0].person_id;
  const [from, until] = [2, 9].map((days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10));
  const links = await api('POST', `${path}/booking-links`, { round: 'first', candidate, from, until });
  return /\/book#[^"]+/.exec(JSON.stringify(links))[0];
}

test('the pages of a recruiter and their candidates', async () => {
  const visit = await enter('Recruiter');
  const starts = ['/', '/careers', '/email-templates', '/careers-page', await publishAndInvite(visit)];
  const kinds = await tour(visit, starts, /^\/(?!api|help|practise|questions|progress|account|data)/);
  for (const kind of ['/apply/', '/positions/', '/debriefs/', '/rooms/', '/kits/']) {
    assert.ok(kinds.includes(kind), kind);
  }
});

test('an interviewer’s tasks and scorecard', async () => {
  assert.ok((await tour(await enter('Interviewer'), ['/'], /^\/scorecards/)).includes('/scorecards/'));
});
