// Every action of the web app that has an Undo. A case has:
//
// - `in`: the files below assets/web/src that offer it, once for each place
// - `arrange(world)`: makes the record, and returns it with what `World.snapshot` reads, and the
//   `path` of its page
// - `api`: the requests that do and undo it, unless it changes only the page
// - `page`: the steps that do it and, unless the toast does, undo it; or the test file that has them
// - `may`: the fields that are allowed to differ afterwards, with the reason beside them
import { ADMIN } from './admin.mjs';
import { GROUPS } from './groups.mjs';
import { HIRING } from './hiring.mjs';
import { INTERVIEWS } from './interviews.mjs';
import { PRACTICE } from './practice.mjs';

export const CASES = [...ADMIN, ...GROUPS, ...HIRING, ...INTERVIEWS, ...PRACTICE];
