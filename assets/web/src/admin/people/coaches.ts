// The people whom an admin has allowed to coach.
import type { Person } from '../../api/types.ts';
import { http } from '../../lib/api/http.ts';
import { possibleCoaches } from '../../shared/api/coaches.ts';
import { Resource } from '../../ui/resource.svelte.ts';

export class Coaches extends Resource<string[]> {
  constructor() {
    super(async () => (await possibleCoaches()).map(({ id }) => id));
  }

  // An admin needs no permission.
  has({ id, role }: Person): boolean {
    return role !== 'admin' && !!this.value?.includes(id);
  }

  async set(id: string, isAllowed: boolean): Promise<void> {
    if (isAllowed) await http.put('/people/{id}/coach', { path: { id } });
    else await http.delete('/people/{id}/coach', { path: { id } });
    await this.load();
  }
}
