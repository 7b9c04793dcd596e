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
    ...(ad.trim() && { description: ad.trim() }),
    ...(language && { spoken_language: language }),
  });
  return created.id;
}
