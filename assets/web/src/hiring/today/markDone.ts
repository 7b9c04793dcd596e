// Marks an urgent task as done, with a toast that can undo it.
import { ApiError, saying } from '../../api/client.ts';
import { type Alert, todayApi } from '../../shared/api/today.ts';
import { todayText as s } from '#messages';
import { toast } from '../../ui/toast.svelte.ts';

// Returns why it failed, or the empty string. `reload` runs after every attempt and after an undo.
export async function markDone(alert: Alert, reload: () => Promise<void>): Promise<string> {
  try {
    await todayApi.mark(alert, true);
    toast.show(alert.kind === 'adjustment' ? s.adjustment.marked : s.dismissed, async () => {
      await todayApi.mark(alert, false);
      await reload();
    });
    return '';
  } catch (error) {
    return error instanceof ApiError && error.status === 409 ? s.changed : saying(error);
  } finally {
    await reload();
  }
}
