// Words what the server says about a list in the page's language.
import { imports as s } from '#messages';
import { wordError } from '../../lib/errorWording.ts';
import type { ListedPerson } from './api.ts';

// A problem without a reason was worded by this page.
export function rowProblem({ problem, reason }: ListedPerson): string {
  return reason ? wordError(reason) : (problem ?? '');
}

// The server numbers a column whose heading is missing or repeated.
export function columnLabel(heading: string): string {
  return heading.replace(/\b[Cc]olumn (\d+)/g, (_, n: string) => s.column({ n: Number(n) }));
}
