<!-- Offers the newer version of each kit that a position uses. -->
<script lang="ts">
  import { saying } from '../../api/client.ts';
  import type { Position } from '../../api/hiring.ts';
  import { type KitUpdate, pipeline } from '../../shared/api/pipeline.ts';
  import Notice from '../../parts/Notice.svelte';
  import { formText as p } from '#messages';
  import { toast } from '../../ui/toast.svelte.ts';

  let { position, onsaved }: { position: Position; onsaved: (saved: Position) => void } = $props();
  let trouble = $state('');

  async function adopt({ id, newest_version }: KitUpdate): Promise<void> {
    trouble = '';
    try {
      onsaved(await pipeline.adoptKit(position.id, id, newest_version));
      toast.show(p.kits.adopted({ version: newest_version }));
    } catch (error) {
      trouble = saying(error);
      // An even newer version may have been published.
      onsaved(await pipeline.position(position.id).catch(() => position));
    }
  }
</script>

{#if trouble}<Notice kind="bad" text={trouble} />{/if}
{#each position.kit_updates as kit (kit.id)}
  <Notice text={p.kits.update({ title: kit.title, used: kit.version, newest: kit.newest_version })}>
    <p class="small">{p.kits.about}</p>
    <div class="row">
      <button class="button" type="button" onclick={() => adopt(kit)}>
        {p.kits.adopt({ version: kit.newest_version })}
      </button>
      <a href="/kits/{kit.id}">{p.kits.review}</a>
    </div>
  </Notice>
{/each}
