// Creates a position from what the user entered.
import { hiring, type Round } from '../../../api/hiring.ts';
import type { PositionInput } from './plan.ts';

// Returns the position's id.
export async function createPosition(
  { title, ad, language, restricted }: PositionInput,
  kitId: string,
  rounds: Round[],
): Promise<string> {
  const created = await hiring.addPosition({
    title: title.trim(),
    kit_id: kitId,
    rounds,
    restricted,
    ...(ad.trim() && { description: withoutTitle(ad, title) }),
    ...(language && { spoken_language: language }),
  });
  return created.id;
}

// The application page shows the title above the description.
function withoutTitle(ad: string, title: string): string {
  const [first = '', ...rest] = ad.trim().split('\n');
  return (first.trim() === title.trim() ? rest.join('\n') : ad).trim();
}
