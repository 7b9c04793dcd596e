// The Undos of administration. See cases.mjs.
import { button, PASSWORD } from '../hiring.mjs';
import { chooseAction } from '../menu.mjs';

const PIXEL = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';
const CONSENT = '/admin/consent-texts/de';
const LOGO = '/admin/organisation/logo';

function setLogo(world) {
  const form = new FormData();
  form.append('file', new Blob([Buffer.from(PIXEL, 'base64')]), 'logo');
  return world.admin('PUT', LOGO, form);
}

export const ADMIN = [
  {
    name: 'Disable an account',
    in: ['admin/people/PeopleTable.svelte', 'admin/people/PeopleDialogs.svelte'],
    async arrange(world) {
      const name = world.unique('Omar Said');
      const email = `${name.replaceAll(' ', '.')}@example.org`;
      const { id } = await world.admin('POST', '/people', { display_name: name, email, password: PASSWORD, role: 'interviewer' });
      const set = (disabled) => world.admin('PATCH', `/people/${id}`, { disabled });
      return { name, set, views: [`/people/${id}`, '/interviewers'], path: '/people' };
    },
    api: { act: (_, { set }) => set(true), undo: (_, { set }) => set(false) },
    page: { act: (page, { name }) => chooseAction(page, name, 'Disable') },
  },
  {
    name: 'Change a consent text',
    in: ['admin/settings/ConsentTextDialog.svelte'],
    arrange: () => ({ views: [CONSENT, '/admin/consent-texts'] }),
    api: {
      act: (world) => world.admin('PUT', CONSENT, { text: 'Mein Text.' }),
      undo: (world) => world.admin('PUT', CONSENT, { text: null }),
    },
    page: 'simultaneous-edits.test.mjs',
  },
  {
    name: 'Remove the logo',
    in: ['hiring/applications/EmployerForm.svelte'],
    async arrange(world) {
      await setLogo(world);
      return { views: ['/organisation', '/organisation/logo'], path: '/careers-page' };
    },
    api: { act: (world) => world.admin('DELETE', LOGO), undo: setLogo },
    page: { act: (page) => button(page, 'Remove logo').click() },
    // It ends in a number that makes browsers fetch the picture again.
    may: ['logo_url'],
  },
];
