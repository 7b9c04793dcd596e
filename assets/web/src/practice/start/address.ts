// With a saved job, Practise opens on that job unless its URL asks for something else.
import { queryParam } from '../../router.svelte.ts';

export const WITHOUT_JOB_URL = '/practise?roles';

// The last three are in released links: to a search, to all roles, and to the CV.
export function isWithoutJob(): boolean {
  return ['roles', 'q', 'all', 'about'].some((name) => queryParam(name) !== null);
}
