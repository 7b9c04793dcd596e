// The comments that a coach has saved for reuse.
import type { Schemas } from '../../../lib/api/schemas.ts';
import { Resource } from '../../../ui/resource.svelte.ts';
import { groupsApi } from '../api.ts';

export type SavedComment = Schemas['ReusableComment'];

export class SavedComments extends Resource<{ items: SavedComment[] }> {
  constructor() {
    super(groupsApi.reusable);
  }

  get all(): SavedComment[] {
    return this.value?.items ?? [];
  }

  async add(text: string): Promise<void> {
    await groupsApi.saveReusable(text);
    await this.load();
  }

  async remove({ id }: SavedComment): Promise<void> {
    await groupsApi.removeReusable(id);
    await this.load();
  }
}
