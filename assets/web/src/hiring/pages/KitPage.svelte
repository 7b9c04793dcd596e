<!-- One kit: a form for a new one, the editor, or a built-in kit to read. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Notice from '../../parts/Notice.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import { kits as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import { loadStored } from '../kits/api.ts';
  import BuiltInKit from '../kits/BuiltInKit.svelte';
  import CreateKit from '../kits/CreateKit.svelte';
  import KitEditor from '../kits/editor/KitEditor.svelte';

  let { id }: { id: string } = $props();
  const kit = untrack(() => (id === 'new' ? null : new Resource(() => loadStored(id))));
</script>

{#if kit}
  {#if kit.problem}<PageHead title={s.title} />{/if}
  <Loaded resource={kit}>
    {#snippet children(stored)}
      {#if stored.published?.built_in}
        <BuiltInKit kit={stored.published} />
      {:else if stored.published || stored.draft}
        <KitEditor {id} {stored} />
      {:else}
        <div class="stack">
          <PageHead title={s.title} />
          <Notice kind="bad" text={s.missing}><Button href="/kits">{s.all}</Button></Notice>
        </div>
      {/if}
    {/snippet}
  </Loaded>
{:else}
  <CreateKit />
{/if}
