<!-- The open positions that use an older version of a kit. Each can move to the newest. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { formText, kits as s } from '#messages';
  import { saying } from '../../api/client.ts';
  import { http } from '../../lib/api/http.ts';
  import { allPages } from '../../lib/api/pages.ts';
  import Notice from '../../parts/Notice.svelte';
  import { pipeline } from '../../shared/api/pipeline.ts';
  import Button from '../../ui/Button.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import { toast } from '../../ui/toast.svelte.ts';

  let { kit, version }: { kit: string; version: number } = $props();
  const id = untrack(() => kit);
  const positions = new Resource(() =>
    allPages((cursor) => http.get('/positions', { query: { cursor, state: 'open' } })),
  );
  let adopting = $state('');

  let outdated = $derived(
    (positions.value?.items ?? []).flatMap((position) => {
      const used = [position.kit, ...Object.values(position.round_kits)];
      const old = used.find((one) => one?.id === id && one.version < version);
      return old ? [{ id: position.id, title: position.title, used: old.version }] : [];
    }),
  );

  async function adopt(position: string): Promise<void> {
    adopting = position;
    try {
      await pipeline.adoptKit(position, id, version);
      toast.show(formText.kits.adopted({ version }));
    } catch (error) {
      toast.fail(saying(error));
    }
    await positions.load();
    adopting = '';
  }
</script>

{#if outdated.length > 0}
  <Notice text="{s.publish.outdated({ n: outdated.length })} {formText.kits.about}">
    <ul>
      {#each outdated as { id: position, title, used } (position)}
        <li>
          <p id="outdated-{position}">
            <a href="/positions/{position}"><bdi>{title}</bdi></a>
            <span class="small soft">{s.publish.uses({ version: used })}</span>
          </p>
          <Button
            aria-describedby="outdated-{position}"
            busy={adopting === position}
            onclick={() => adopt(position)}
          >
            {formText.kits.adopt({ version })}
          </Button>
        </li>
      {/each}
    </ul>
  </Notice>
{/if}

<style>
  ul {
    display: grid;
    gap: var(--s2);
    width: 100%;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--s1) var(--s4);
    overflow-wrap: anywhere;
  }
</style>
