// The Undos of practice: jobs, questions, stories and feedback. See cases.mjs.
import { button } from '../hiring.mjs';

const PLAN = 'practice/jobs/plan.svelte.ts';
const AD = 'Warehouse supervisor\n\nRequirements\n- Attention to detail\n- Experience in stock control\n- Leading a team';
const FACTS = ['Parcels went missing.', 'I mapped every step.', 'Losses fell by half.'].map((text) => ({ text }));
const rowMenu = (page) => page.getByRole('table', { name: 'What they are likely to ask' }).getByRole('button', { name: /^Actions for/ });

// A saved job, with the lines of its ad ticked.
async function saved(world, text) {
  const { id } = await world.admin('POST', '/me/job-ads', { text, title: world.unique(text.split('\n')[0]) });
  const ad = `/me/job-ads/${id}`;
  const { offered } = await world.admin('GET', `${ad}/needs`);
  await world.admin('PUT', `${ad}/needs`, { items: offered.slice(0, 3) });
  return { id, ad };
}

// A job whose second question has a story.
async function job(world) {
  const { admin } = world;
  const { id, ad } = await saved(world, AD);
  const { items, spares } = await admin('GET', `${ad}/questions`);
  const question = items[1].id;
  const told = { title: world.unique('Parcels'), facts: FACTS };
  const { id: story_id } = await admin('POST', '/me/stories', told);
  const choose = (chosen) => admin('PUT', `/me/questions/${question}/story`, { story_id: chosen, job_id: id });
  await choose(story_id);

  const story = `/me/stories/${story_id}`;
  const place = (one, replaces) => admin('PUT', `${ad}/questions/${one}/place`, { position: 1, replaces });
  const views = [ad, ...['needs', 'questions', 'stories'].map((part) => `${ad}/${part}`), story, '/me/stories'];
  return { id, ad, question, spare: spares[0].id, story, story_id, told, choose, place, views, path: `/jobs/${id}` };
}

const at = (path) => async (world) => {
  const record = await job(world);
  return { ...record, path: path(record) };
};
const atQuestion = at(({ id, question }) => `/questions?job=${id}&question=${question}`);

const removal = {
  act: (world, { ad, question }) => world.admin('DELETE', `${ad}/questions/${question}`),
  undo: (_, { place, question }) => place(question),
};

const fromRow = (action) => async (page) => {
  await rowMenu(page).nth(1).click();
  await button(page, action).click();
};

async function useNoStory(page) {
  await page.getByRole('button', { name: /^Choose another/ }).click();
  await button(page, 'Use no story').click();
}

export const PRACTICE = [
  { name: 'Remove a question from a job’s plan', in: [PLAN], arrange: job, api: removal, page: { act: fromRow('Remove') } },
  {
    name: 'Swap a question',
    in: [PLAN],
    arrange: job,
    api: { act: (_, { place, spare, question }) => place(spare, question), undo: (_, { place, spare, question }) => place(question, spare) },
    page: { act: fromRow('Swap') },
  },
  {
    name: 'Remove from this job',
    in: ['practice/questions/QuestionActions.svelte'],
    arrange: atQuestion,
    api: removal,
    page: {
      async act(page) {
        await button(page, 'More for this question').click();
        await button(page, 'Remove from this job').click();
      },
    },
  },
  {
    name: 'Edit what a job asks for',
    in: ['practice/jobs/EditNeeds.svelte'],
    async arrange(world) {
      const record = await job(world);
      const { items } = await world.admin('GET', `${record.ad}/needs`);
      const needs = items.map(({ text, kind }) => ({ text, kind }));
      return { ...record, needs, set: (chosen) => world.admin('PUT', `${record.ad}/needs`, { items: chosen }) };
    },
    api: { act: (_, { set, needs }) => set(needs.slice(1)), undo: (_, { set, needs }) => set(needs) },
    page: {
      async act(page, { needs }) {
        await button(page, 'Choose from the ad').click();
        await page.getByRole('dialog').getByLabel(needs[0].text).uncheck();
        await button(page, 'Save').click();
      },
    },
  },
  {
    name: 'Note a round or the outcome of a job',
    in: ['practice/rounds/changes.ts'],
    async arrange(world) {
      const record = await job(world);
      const { rounds } = await world.admin('GET', record.ad);
      return { ...record, set: (change) => world.admin('PATCH', record.ad, { rounds: { ...rounds, ...change } }) };
    },
    api: { act: (_, { set }) => set({ outcome: 'rejected' }), undo: (_, { set }) => set({}) },
    page: 'job-rounds.test.mjs',
  },
  {
    name: 'Delete the job description of the profile',
    in: ['practice/jobs/ProfileJob.svelte'],
    async arrange(world) {
      const set = (job_description) => world.admin('PUT', '/me/context', { job_description });
      await set(AD);
      return { set, views: ['/me/context'], path: '/jobs' };
    },
    api: { act: (_, { set }) => set(''), undo: (_, { set }) => set(AD) },
    page: { act: (page) => button(page, 'Delete').click() },
  },
  {
    name: 'Delete a story',
    in: ['practice/stories/actions.ts'],
    arrange: at(() => '/stories'),
    api: {
      act: (world, { story }) => world.admin('DELETE', story),
      undo: (world, { story }) => world.admin('POST', `${story}/restore`),
    },
    page: {
      async act(page, { told }) {
        await button(page, `Actions for “${told.title}”`).click();
        await button(page, 'Delete story').click();
      },
    },
  },
  {
    name: 'Remove a fact',
    in: ['practice/stories/FactList.svelte'],
    arrange: at(({ story_id }) => `/stories/${story_id}`),
    api: {
      act: (world, { story, told }) => world.admin('PUT', story, { ...told, facts: FACTS.slice(1) }),
      undo: (world, { story, told }) => world.admin('PUT', story, told),
    },
    page: {
      async act(page) {
        await page.getByRole('list', { name: 'Facts' }).getByRole('button', { name: /^Actions for/ }).first().click();
        await button(page, 'Remove').click();
      },
    },
  },
  {
    name: 'Use no story for a question',
    in: ['practice/stories/StoryPicker.svelte'],
    arrange: atQuestion,
    api: { act: (_, { choose }) => choose(null), undo: (_, { choose, story_id }) => choose(story_id) },
    page: { act: useNoStory },
  },
  {
    name: 'Decline a story that a question shares with its theme',
    in: ['practice/stories/StoryPicker.svelte'],
    async arrange(world) {
      const { admin } = world;
      const [caller] = (await admin('GET', '/me/questions?kit=office-administration&q=annoyed')).items;
      await admin('POST', '/me/stories', { title: 'The late vet', facts: FACTS, question_id: caller.id });
      const { id, ad } = await saved(world, AD);
      await admin('PUT', `${ad}/role`, { role_id: 'medical-office' });
      const { question_id } = (await admin('GET', `${ad}/stories`)).items.find((one) => one.chosen_for);

      const question = `/me/questions/${question_id}`;
      const clear = (follow_theme) => admin('PUT', `${question}/story`, { story_id: null, job_id: id, follow_theme });
      return { clear, views: [`${ad}/stories`, `${question}/stories`], path: `/questions?job=${id}&question=${question_id}` };
    },
    api: { act: (_, { clear }) => clear(false), undo: (_, { clear }) => clear(true) },
    page: { act: useNoStory },
  },
  {
    name: 'Use a suggested story',
    in: ['practice/jobs/LikelyRow.svelte'],
    async arrange(world) {
      const { id, ad } = await saved(world, 'Farrier\n\nDuties\n- Forge steel shoes to measure\n- Keep records of each visit');
      await world.admin('POST', '/me/stories', { title: 'The lame pony', facts: [{ text: 'I forged steel shoes for a lame pony.' }] });
      const { question_id, suggestion } = (await world.admin('GET', `${ad}/stories`)).items.find((one) => one.suggestion);
      const choose = (story_id) => world.admin('PUT', `/me/questions/${question_id}/story`, { story_id, job_id: id });
      return { choose, story_id: suggestion.id, views: [`${ad}/stories`, `${ad}/needs`], path: `/jobs/${id}` };
    },
    api: { act: (_, { choose, story_id }) => choose(story_id), undo: (_, { choose }) => choose(null) },
    page: { act: (page) => button(page, 'Use it').first().click() },
  },
  {
    name: 'Discard the draft of a story',
    in: ['practice/pages/BuildStory.svelte'],
    arrange: () => ({ views: ['/me/stories'], path: '/build' }),
    page: {
      async open(page) {
        await page.getByRole('textbox', { name: 'Where and when' }).fill('I was on the front desk of a vet clinic, in my second year.');
        await page.keyboard.press('Enter');
        await page.getByRole('textbox', { name: 'What was wrong' }).waitFor();
      },
      async act(page) {
        await button(page, 'More for this draft').click();
        await button(page, 'Discard draft').click();
      },
    },
  },
  {
    name: 'Dismiss an inconsistency',
    in: ['practice/review/Inconsistencies.svelte'],
    async arrange(world) {
      const { admin } = world;
      const { id } = await admin('POST', '/interviews', { kind: 'practice', questions: ['Why Python?', 'Why here?'] });
      const practice = `/interviews/${id}`;
      const { questions } = await admin('POST', `${practice}/start`);
      for (const [n, years] of ['ten', 'two'].entries()) {
        const text = `I have ${years} years of experience with Python, and I enjoy the work.`;
        await admin('POST', `${practice}/answers`, { question_id: questions[n].question_id, text });
      }
      await admin('POST', `${practice}/finish`);
      await world.reported(practice);
      const [conflict] = (await admin('GET', `${practice}/review`)).conflicts;
      return { views: [`${practice}/review`], dismissal: `${practice}/answers/${conflict.answer_id}/dismissals/${conflict.id}` };
    },
    api: {
      act: (world, { dismissal }) => world.admin('PUT', dismissal, {}),
      undo: (world, { dismissal }) => world.admin('DELETE', dismissal),
    },
    page: 'review.test.mjs',
  },
  { name: 'Keep a sentence that the coach would leave out', in: ['practice/review/LeaveOut.svelte'], page: 'leave-out.test.mjs' },
  { name: 'Start a spoken answer again', in: ['practice/room/DockStatus.svelte'], page: 'coach.test.mjs' },
  { name: 'Discard a draft that another device overtook', in: ['practice/room/UnsentDraft.svelte'], page: 'interruptions.test.mjs' },
];
