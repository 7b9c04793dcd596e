// Undoes the decline of an interview.
import { saying } from '../../api/client.ts';
import { staffing } from '../api/staffing.ts';
import { staffingText } from '#messages';
import { toast } from '../../ui/toast.svelte.ts';

export async function attendAgain(interview: string, ondone: () => Promise<void>): Promise<void> {
  try {
    await staffing.decline(interview, false);
    toast.show(staffingText.decline.undone);
  } catch (error) {
    toast.fail(saying(error));
  }
  await ondone();
}
