// Long lists of names, shortened to "Ada, Ben and 3 others".
import { list } from '../../formats.ts';
import { boardText } from '#messages';

const NAMES_MAX = 10;
const FEW = 4;

export function someNames(names: readonly string[], shown = NAMES_MAX): string {
  const rest = names.length > shown ? [boardText.others({ n: names.length - shown })] : [];
  return list([...names.slice(0, shown), ...rest]);
}

// For one line: at most four entries, including the count of the rest.
export function fewNames(names: readonly string[]): string {
  return someNames(names, names.length > FEW ? FEW - 1 : FEW);
}
