// The Undos of positions, candidates, kits, tasks and availability. See cases.mjs.
import { button } from '../hiring.mjs';
import { chooseAction, openSettings } from '../pipeline-steps.mjs';
import { application, interview, kit, QUESTIONS } from './records.mjs';
import { inMinutes } from './world.mjs';

const WORKFLOW = 'hiring/board/workflow.svelte.ts';
// The page was not public meanwhile, so it counts as published anew.
const REPUBLISHED = ['published_at'];
const inDays = (days) => inMinutes(days * 1440).slice(0, 10);
const status = (to, from = null) => ({ act: (_, { setStatus }) => setStatus(to), undo: (_, { setStatus }) => setStatus(from) });

function mark(name, value) {
  const set = (to) => (world, { position, person }) => world.admin('PUT', `${position}/pipeline/marks`, { people: [person], [name]: to });
  return { act: set(value), undo: set(!value) };
}

const withStatus = (to) => async (world) => {
  const record = await application(world);
  await record.setStatus(to);
  return record;
};

async function invited(world) {
  const record = await application(world);
  const offer = { candidate: record.person, round: 'first', times: [inMinutes(6000)] };
  const token = (await world.admin('POST', `${record.position}/booking-links`, offer)).url.split('#')[1];
  return { ...record, token, links: [['/booking/slots', { token }]] };
}

async function offered(world) {
  const record = await interview(world, -120);
  const card = { ratings: [{ competency: 'fit', rating: 4, evidence: 'As told.' }], recommendation: 'yes' };
  for (const rater of [world.admin, world.as(world.people.interviewer)]) {
    await rater('PUT', `${record.room}/scorecards/me`, card);
    await rater('POST', `${record.room}/scorecards/me/submit`);
  }
  await world.admin('POST', `${record.room}/decision`, { outcome: 'offer', reason: 'The best fit.' });
  await world.reported(record.room);
  const views = [...record.views, `${record.position}/candidates/${record.person}/offer`];
  return { ...record, views, path: `${record.position}?candidate=${record.person}` };
}

async function published(world, arrange = application) {
  const record = await arrange(world);
  const form = `${record.position}/application-page`;
  await world.admin('PUT', form, { enabled: true, description: 'Join us.' });
  return { ...record, form, views: [...record.views, form, record.position.replace('positions', 'openings')] };
}

async function hours(world) {
  const weekly = [{ day: 1, from: '09:00', to: '12:00' }, { day: 2, from: '13:00', to: '17:00' }];
  const exceptions = [10, 20].map((days) => ({ from: inDays(days), until: inDays(days), hours: [] }));
  await world.admin('PUT', '/me/availability', { time_zone: 'UTC', weekly, exceptions });
  return { views: ['/me/availability'], path: '/availability' };
}

export const HIRING = [
  {
    name: 'Reject a candidate who has a booking link',
    in: [WORKFLOW],
    arrange: invited,
    api: status('rejected'),
    page: {
      async act(page) {
        await chooseAction(page, 'Reject');
        await button(page, 'Reject, tell later').click();
      },
    },
  },
  { name: 'Mark as withdrawn', in: [WORKFLOW], arrange: invited, api: status('withdrawn'), page: 'hiring.pipeline.test.mjs' },
  {
    name: 'Shortlist a new applicant',
    in: [WORKFLOW],
    arrange: withStatus('new'),
    api: status(null, 'new'),
    page: { act: (page) => chooseAction(page, 'Shortlist') },
  },
  {
    name: 'Reject while reviewing applicants',
    in: ['hiring/review/DecisionBar.svelte', 'hiring/review/ReviewKeys.svelte'],
    arrange: withStatus('new'),
    api: status('rejected', 'new'),
    page: 'review-applicants.test.mjs',
  },
  {
    name: 'Mark as hired, which unpublishes the position',
    in: ['hiring/board/StatusDialog.svelte'],
    arrange: (world) => published(world, offered),
    may: REPUBLISHED,
    api: status('hired'),
    page: {
      async act(page, { name }) {
        await chooseAction(page, 'Mark as hired');
        await button(page.getByRole('dialog'), `Mark ${name} as hired`).click();
        await page.getByRole('dialog').waitFor({ state: 'hidden' });
      },
    },
  },
  {
    name: 'Record that an offer was declined',
    in: ['shared/offer/OfferStatus.svelte'],
    async arrange(world) {
      const record = await offered(world);
      const letter = new FormData();
      letter.append('options', JSON.stringify({ email: null, answer_by: inDays(7) }));
      letter.append('file', new Blob(['We would like you to join us.']), 'Offer.txt');
      await world.admin('POST', `${record.position}/candidates/${record.person}/offer/letters`, letter);
      return { ...record, path: `/candidates/${record.person}` };
    },
    api: status('offer_declined'),
    page: { act: (page) => chooseAction(page, 'Mark offer as declined'), undo: (page) => button(page, 'Undo the answer').click() },
  },
  {
    name: 'Keep in mind',
    in: ['hiring/board/marks.ts'],
    arrange: withStatus('rejected'),
    api: mark('kept', true),
    page: { act: (page) => chooseAction(page, 'Keep in mind') },
  },
  {
    name: 'Mark as told',
    in: ['hiring/board/marks.ts', 'shared/mail/EmailDialog.svelte'],
    arrange: withStatus('rejected'),
    api: mark('told', true),
    page: { act: (page) => chooseAction(page, 'Mark as told') },
  },
  {
    name: 'Unpublish an application page',
    in: ['hiring/applications/ApplicationPageSettings.svelte'],
    arrange: published,
    may: REPUBLISHED,
    api: {
      act: (world, { form }) => world.admin('PUT', form, { enabled: false }),
      undo: (world, { form }) => world.admin('PUT', form, { enabled: true }),
    },
    page: 'simultaneous-edits.test.mjs',
  },
  {
    name: 'Mark an urgent task as done',
    in: ['hiring/today/markDone.ts'],
    async arrange(world) {
      const record = await invited(world);
      await world.as(null)('POST', '/booking/adjustments', { token: record.token, adjustments: { more_time: 50 } });
      const { id, at } = await world.admin('GET', `${record.position}/candidates/${record.person}/adjustments`);
      return { ...record, path: '/', set: (done) => world.admin('PUT', `/me/alerts/${id}`, { at, done }) };
    },
    api: { act: (_, { set }) => set(true), undo: (_, { set }) => set(false) },
    page: { act: (page, { name }) => button(page, `Mark as arranged: ${name}`).click() },
  },
  {
    name: 'Snooze a task',
    in: ['hiring/today/TaskList.svelte'],
    arrange: async (world) => ({ ...(await interview(world, -120)), path: '/' }),
    page: { act: (page) => page.getByRole('button', { name: /^Snooze until tomorrow/ }).first().click() },
  },
  {
    name: 'Discard changes to a position',
    in: ['hiring/positions/forms/PositionSettings.svelte'],
    arrange: async (world) => {
      const record = await application(world);
      return { ...record, path: record.position };
    },
    page: {
      async open(page) {
        await openSettings(page);
        await page.getByLabel('Title', { exact: true }).first().fill('Night nurse');
      },
      act: (page) => button(page, 'Discard').click(),
    },
  },
  {
    name: 'Save or reset an email template',
    in: ['hiring/mail/TemplateEditor.svelte'],
    async arrange(world) {
      const view = '/email-templates/invitation';
      return { views: [view], view, before: (await world.admin('GET', view)).current };
    },
    api: {
      act: (world, { view }) => world.admin('PUT', view, { subject: 'Hello', text: 'Do come.' }),
      undo: (world, { view, before }) => world.admin('PUT', view, before),
    },
    page: 'email.test.mjs',
  },
  {
    name: 'Copy a template over a typed one',
    in: ['hiring/mail/TemplateEditor.svelte'],
    async arrange(world) {
      await world.admin('PUT', '/email-templates/invitation', { subject: 'Welcome', text: 'Please come.' });
      return { path: '/email-templates?language=de' };
    },
    page: {
      open: (page) => page.getByLabel('Subject').fill('Willkommen'),
      act: (page) => button(page, 'Copy from English').click(),
    },
  },
  { name: 'Remove a part of a kit', in: ['hiring/kits/editor/editing.svelte.ts'], page: 'people.test.mjs' },
  {
    name: 'Remove the code of one language from a question',
    in: ['hiring/kits/QuestionCode.svelte'],
    async arrange(world) {
      const { id } = await kit(world, { code: { python: { starter: 'def total(beds):' } } });
      return { views: [`/kits/${id}`], path: `/kits/${id}` };
    },
    page: {
      async open(page) {
        await page.getByRole('button', { name: new RegExp(`^(\\d+\\. )?${QUESTIONS[0]}`) }).click();
        await page.locator('summary', { hasText: /^\s*Code/ }).click();
        await page.getByText('def total').waitFor();
      },
      act: (page) => button(page, 'Remove Python').click(),
    },
  },
  {
    name: 'Remove time off',
    in: ['hiring/availability/Exceptions.svelte'],
    arrange: hours,
    page: { act: (page) => page.getByRole('region', { name: 'Time off and other hours' }).getByRole('button', { name: /^Remove/ }).first().click() },
  },
  {
    name: 'Copy a day’s hours',
    in: ['hiring/availability/WeeklyHours.svelte'],
    arrange: hours,
    page: {
      async act(page) {
        await button(page, 'Actions for Monday').click();
        await button(page, 'Copy to all selected days').click();
      },
    },
  },
  {
    name: 'Remove the organisation’s days off',
    in: ['hiring/availability/DaysOffDialog.svelte'],
    async arrange(world) {
      const days = [{ from: inDays(40), until: inDays(42), name: 'Winter break' }];
      await world.admin('PATCH', '/days-off', { add: days });
      return { views: ['/days-off'], days };
    },
    api: {
      act: (world, { days }) => world.admin('PATCH', '/days-off', { remove: days }),
      undo: (world, { days }) => world.admin('PATCH', '/days-off', { add: days }),
    },
    page: 'rounds.test.mjs',
  },
];
