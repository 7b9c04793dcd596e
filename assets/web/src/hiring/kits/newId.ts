// The id of a new kit. After a lost response its draft may exist, and must not get a twin.
import { isLastActionUnconfirmed } from '../../lib/api/intents.ts';

let last: { purpose: string; id: string } | null = null;

// `purpose` is equal for two tries of the same thing.
export async function newKitId(purpose: string, choose: () => Promise<string>): Promise<string> {
  if (last?.purpose === purpose && isLastActionUnconfirmed(`/kits/${last.id}/draft`))
    return last.id;

  const id = await choose();
  last = { purpose, id };
  return id;
}
