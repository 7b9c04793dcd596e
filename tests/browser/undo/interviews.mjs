// The Undos of an interview: its attendance, its room and its scorecard. See cases.mjs.
import { button } from '../hiring.mjs';
import { interview, QUESTIONS } from './records.mjs';

const ANSWER = 'I called the doctor at once, and told the family myself.';
const ATTENDANCE = 'shared/schedule/attendance.svelte.ts';
// Long enough ago that the page asks whether it took place.
const passed = (world) => interview(world, -120);
const absence = (interviewer) => ({
  act: (world, { room }) => world.admin('POST', `${room}/absences`, { interviewer: interviewer?.(world), absent: true }),
  undo: (world, { room }) => world.admin('POST', `${room}/absences`, { interviewer: interviewer?.(world), absent: false }),
});

async function held(world) {
  const record = await passed(world);
  await world.admin('POST', `${record.room}/held`);
  await world.reported(record.room);
  return record;
}

// An interview with an imported transcript, in which two questions were answered.
async function answered(world) {
  const record = await held(world);
  const turns = QUESTIONS.slice(0, 2).flatMap((question) => [`<v Amara>${question}`, `<v Dana>${ANSWER}`]);
  const cues = turns.map((turn, n) => `0${n}:00.000 --> 0${n}:50.000\n${turn}</v>`);
  const form = new FormData();
  form.append('file', new Blob([['WEBVTT', ...cues].join('\n\n')]), 'talk.vtt');
  form.append('speakers', JSON.stringify({ Amara: world.people.admin.id, Dana: record.person }));
  await world.admin('POST', `${record.room}/transcript`, form);
  await world.reported(record.room);

  const { items } = await world.admin('GET', `${record.room}/events`);
  return { ...record, seq: items.find(({ data }) => data.text === ANSWER).seq };
}

export const INTERVIEWS = [
  {
    name: 'It took place',
    in: [ATTENDANCE],
    arrange: passed,
    api: {
      async act(world, { room }) {
        await world.admin('POST', `${room}/held`);
        await world.reported(room);
      },
      undo: (world, { room }) => world.admin('POST', `${room}/reopen`),
    },
    page: { act: (page) => button(page, 'It took place').click() },
  },
  {
    name: 'No-show',
    in: [ATTENDANCE, 'shared/schedule/AttendanceNotice.svelte'],
    arrange: passed,
    api: absence(),
    page: { act: (page) => button(page, 'No-show').click() },
  },
  {
    name: 'An interviewer did not attend',
    in: [ATTENDANCE],
    arrange: held,
    api: absence((world) => world.people.interviewer.id),
    page: { act: (page) => page.getByRole('button', { name: /Ilse Brandt/ }).click() },
  },
  {
    name: 'Decline interview',
    in: ['shared/staffing/Attendance.svelte', 'hiring/today/InterviewRow.svelte', 'hiring/agenda/AgendaRow.svelte'],
    async arrange(world) {
      const record = await interview(world, 3000);
      return { ...record, path: `/rooms/${record.id}` };
    },
    api: {
      act: (world, { room }) => world.admin('PUT', `${room}/attendance`, { declined: true }),
      undo: (world, { room }) => world.admin('PUT', `${room}/attendance`, { declined: false }),
    },
    page: {
      async act(page) {
        await button(page, 'Decline interview').click();
        await button(page.getByRole('dialog'), 'Decline interview').click();
      },
      undo: (page) => button(page, 'Attend after all').click(),
    },
  },
  {
    name: 'Start interview',
    in: ['interview/live/Guide.svelte', 'interview/live/StaffRoom.svelte'],
    arrange: (world) => interview(world, 20),
    api: {
      async act(world, { room }) {
        await world.admin('POST', `${room}/start`);
        await world.admin('POST', `${room}/questions`, { text: QUESTIONS[0] });
      },
      undo: (world, { room }) => world.admin('DELETE', `${room}/start`),
    },
    page: 'room.test.mjs',
  },
  {
    name: 'Remove a quote',
    in: ['rating/card.svelte.ts'],
    async arrange(world) {
      const record = await answered(world);
      const quotes = `${record.room}/scorecards/me/quotes`;
      const body = { competency: 'fit', text: 'I called', parts: [{ seq: record.seq, from: 0, to: 8 }] };
      const [{ id: restores }] = (await world.admin('POST', quotes, body)).quotes;
      return { ...record, quotes, body: { ...body, restores } };
    },
    api: {
      act: (world, { quotes, body }) => world.admin('DELETE', `${quotes}/${body.restores}`),
      undo: (world, { quotes, body }) => world.admin('POST', quotes, body),
    },
    page: { act: (page) => page.getByRole('button', { name: /^Remove the quote/ }).click() },
  },
  {
    name: 'Change what a section of the transcript is about',
    in: ['interview/reader/ChangeDialog.svelte'],
    async arrange(world) {
      const record = await answered(world);
      const outline = `${record.room}/outline`;
      const [{ seqs, question_id }] = (await world.admin('GET', outline)).sections;
      const change = (topic) => world.admin('POST', `${outline}/corrections`, { action: 'change', seq: seqs[0], ...topic });
      // The undo of a first correction restores the topic, but it then counts as set by hand.
      await change({ question_id });
      return { ...record, views: [...record.views, outline], question_id, change };
    },
    api: {
      act: (_, { change }) => change({ kind: 'other' }),
      undo: (_, { change, question_id }) => change({ question_id }),
    },
    page: {
      async act(page) {
        await button(page, 'Change').first().click();
        await page.getByRole('dialog').getByRole('button', { name: /^Not in the guide/ }).click();
      },
    },
  },
  { name: 'Reset to the starter code', in: ['realtime/pad/CodePad.svelte'], page: 'pad-questions.test.mjs' },
];
