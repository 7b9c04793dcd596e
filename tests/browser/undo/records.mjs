// The records of hiring that several cases start from.
import { inMinutes } from './world.mjs';

export const QUESTIONS = ['Why this ward?', 'When did you last ask for help?', 'When could you start?'];

export async function kit(world, more = {}) {
  const competencies = [{ id: 'fit', name: 'Fit', about: '', anchors: [...'12345'] }];
  const questions = QUESTIONS.map((text, n) => ({ id: `q${n}`, text, competency: 'fit', ...more }));
  return world.admin('POST', '/kits', { title: world.unique('Nurse'), competencies, questions });
}

// A position with one candidate. The admin and the interviewer are its panel.
export async function application(world) {
  const { admin, people } = world;
  const rounds = [{ id: 'first', title: 'Talk', minutes: 30, interviewers: [people.admin.id, people.interviewer.id] }];
  const { id } = await admin('POST', '/positions', { title: world.unique('Nurse'), kit_id: (await kit(world)).id, rounds });
  const [position, name] = [`/positions/${id}`, world.unique('Dana Okoro')];
  await admin('POST', `${position}/candidates`, { candidates: [{ name, email: `${name.replaceAll(' ', '.')}@example.net` }] });
  const [{ person_id: person }] = (await admin('GET', `${position}/pipeline`)).items;

  const views = [`${position}/pipeline`, `${position}/candidates/${person}`, `/candidates/${person}`, '/me/today', '/me/tasks'];
  const setStatus = (status) => admin('PUT', `${position}/pipeline/status`, { people: [person], status });
  return { position, person, name, views, setStatus, path: `${position}?candidate=${person}` };
}

// An application with an interview that begins in so many minutes, and the candidate's link to it.
export async function interview(world, minutes) {
  const applied = await application(world);
  const when = { candidate: applied.person, round: 'first', starts_at: inMinutes(minutes), time_zone: 'UTC' };
  const { interview_id: id } = await world.admin('POST', `${applied.position}/interviews`, when);
  const room = `/interviews/${id}`;
  const { invite_url: url } = await world.admin('POST', `${room}/members/${applied.person}/link`);
  const guest = { token: (await world.as(null)('POST', '/auth/accept', { token: url.split('#')[1] })).access_token };

  const parts = ['', '/appointment', '/absences', '/attendance', '/guide', '/scorecards', '/scorecards/me', '/report'];
  const views = [...applied.views, ...parts.map((part) => room + part)];
  return { ...applied, id, room, url, views, others: { guest }, path: `/scorecards/${id}` };
}
