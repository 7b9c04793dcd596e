// The Undos of a coach. See cases.mjs.
import { button } from '../hiring.mjs';

const ACTIONS = 'practice/groups/table/personActions.ts';
const MEMBER = 'Noor Haddad';

// A group whose one member has handed in an answer, on which the coach has two drafts.
async function handedIn(world) {
  const { admin, people } = world;
  const member = world.as(people.candidate);
  const { id, join_url } = await admin('POST', '/groups', { name: world.unique('Final year') });
  const group = `/groups/${id}`;
  const token = (join_url ?? (await admin('POST', `${group}/link`)).join_url).split('#')[1];
  await member('POST', '/groups/join', { token });

  const { id: assignment_id } = await admin('POST', `${group}/assignments`, { title: 'First interview', questions: ['Why this job?'] });
  const practice = `/interviews/${(await member('POST', '/me/practices', { assignment_id })).id}`;
  const [{ question_id }] = (await member('POST', `${practice}/start`)).questions;
  const { answer_id } = await member('POST', `${practice}/answers`, { question_id, text: 'I like early shifts, and I live close by.' });
  await member('POST', `${practice}/finish`);
  await world.reported(practice, people.candidate);
  await member('PUT', `${practice}/hand-in`, {});

  const comments = `${practice}/hand-in/comments`;
  const { id: restores } = await admin('POST', comments, { answer_id, text: 'Say why this firm.' });
  await admin('POST', comments, { answer_id, text: 'Good start.' });

  const assignment = `/assignments/${assignment_id}`;
  const views = [group, `${group}/table`, `${group}/members`, assignment, `${assignment}/roster`, `${practice}/hand-in`, '/me/assignments', '/me/today'];
  const draft = { answer_id, text: 'Say why this firm.', restores };
  return { group, assignment, comments, draft, views, links: [['/groups/join/check', { token }]], path: group };
}

async function inReview(world) {
  const record = await handedIn(world);
  return { ...record, path: record.assignment };
}

async function openReview(page) {
  await button(page, MEMBER).click();
  await page.getByText('Say why this firm.').waitFor();
}

// The same, with a row on the class list that is not the member's yet.
async function listed(world) {
  const record = await handedIn(world);
  await world.admin('POST', `${record.group}/invitations`, { text: 'Name,Email\nZoe Abara,zoe@example.net' });
  const { items } = await world.admin('GET', `${record.group}/table`);
  const match = `${record.group}/rows/${items.find((row) => row.listed).row_id}/member`;
  const attach = () => world.admin('PUT', match, { person_id: world.people.candidate.id });
  return { ...record, attach, detach: () => world.admin('DELETE', match) };
}

export const GROUPS = [
  {
    name: 'Archive a group',
    in: ['practice/groups/group/GroupHead.svelte'],
    arrange: handedIn,
    api: {
      act: (world, { group }) => world.admin('PATCH', group, { archived: true }),
      undo: (world, { group }) => world.admin('PATCH', group, { archived: false }),
    },
    page: {
      async act(page) {
        await button(page, 'More for this group').click();
        await button(page, 'Archive group').click();
        await page.getByRole('dialog').getByRole('button', { name: /^Archive/ }).click();
      },
    },
  },
  {
    name: 'Remove a member',
    in: [ACTIONS],
    arrange: handedIn,
    api: {
      act: (world, { group }) => world.admin('DELETE', `${group}/members/${world.people.candidate.id}`),
      undo: (world, { group }) => world.admin('PUT', `${group}/members/${world.people.candidate.id}`, {}),
    },
    page: {
      async act(page) {
        await button(page, `More for ${MEMBER}`).click();
        await button(page, 'Remove from group').click();
      },
    },
  },
  {
    name: 'Match a member to the class list',
    in: ['practice/groups/joining/AttachDialog.svelte'],
    arrange: listed,
    api: { act: (_, { attach }) => attach(), undo: (_, { detach }) => detach() },
    page: {
      async act(page) {
        await button(page, `More for ${MEMBER}`).click();
        await button(page, 'Match to the class list').click();
        await page.getByRole('dialog').getByRole('combobox').selectOption({ index: 1 });
        await button(page.getByRole('dialog'), 'Match').click();
      },
    },
  },
  {
    name: 'Unmatch an account',
    in: [ACTIONS],
    async arrange(world) {
      const record = await listed(world);
      await record.attach();
      return record;
    },
    api: { act: (_, { detach }) => detach(), undo: (_, { attach }) => attach() },
    page: 'groups-class-list.test.mjs',
  },
  {
    name: 'Delete a draft comment',
    in: ['practice/groups/review/ReviewComment.svelte'],
    arrange: inReview,
    api: {
      act: (world, { comments, draft }) => world.admin('DELETE', `${comments}/${draft.restores}`),
      undo: (world, { comments, draft }) => world.admin('POST', comments, draft),
    },
    page: { open: openReview, act: (page) => button(page, 'Delete').first().click() },
  },
  {
    name: 'Discard a typed comment',
    in: ['practice/groups/review/ReviewStep.svelte'],
    arrange: inReview,
    page: {
      async open(page) {
        await openReview(page);
        await page.getByRole('textbox', { name: 'Your comment' }).fill('Name a shift.');
      },
      act: (page) => button(page, 'Discard').click(),
    },
  },
];
