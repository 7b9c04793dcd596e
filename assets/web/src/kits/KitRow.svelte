<!-- One published kit in the list, with what can be done with it. -->
<script lang="ts">
  import { hiring, type KitFormat, type WholeKit } from '../api/hiring.ts';
  import Menu from '../parts/Menu.svelte';
  import { access } from '../strings/access.ts';
  import { kits as s } from '../strings/kits.ts';
  import { formatName } from './formatName.ts';

  interface Props {
    kit: WholeKit;
    onduplicate: () => void;
    ondelete: () => void;
  }
  let { kit, onduplicate, ondelete }: Props = $props();
  const FORMATS: readonly KitFormat[] = ['toml', 'yaml', 'csv'];
</script>

<li>
  <div class="what">
    <a href="/kits/{kit.id}">{kit.title}</a>
    <p class="small soft">
      {#if kit.role !== kit.title}{kit.role}{' · '}{/if}{s.list.counts(
        kit.questions.length,
        kit.competencies.length,
      )}
    </p>
  </div>
  {#if kit.built_in}
    <button class="button" type="button" aria-label={s.list.duplicateNamed(kit.title)} onclick={onduplicate}
      >{s.list.duplicate}</button
    >
  {:else}
    <span class="badge" class:good={kit.practice}
      >{kit.practice ? s.list.practice : s.list.noPractice}</span
    >
    {@render more()}
  {/if}
</li>

{#snippet more()}
  <Menu quiet>
    {#snippet label()}
      <span aria-hidden="true">{s.list.more}</span>
      <span class="hidden-text">{s.list.moreFor(kit.title)}</span>
    {/snippet}
    {#snippet children(close)}
      <button class="item" type="button" onclick={() => (close(), onduplicate())}
        >{s.list.duplicate}</button
      >
      {#each FORMATS as format (format)}
        <a class="item" href={hiring.kitFileUrl(kit.id, format)} download onclick={close}
          >{s.list.download(formatName(format, kit))}</a
        >
      {/each}
      <button class="item" type="button" onclick={() => (close(), ondelete())}
        >{access.kit.remove}</button
      >
    {/snippet}
  </Menu>
{/snippet}

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--s1) var(--s4);
    align-items: center;
    padding-block: var(--s2);
    border-block-end: 1px solid var(--line);
  }
  li:last-child {
    border-block-end: 0;
  }
  a:not(.item) {
    display: inline-flex;
    align-items: center;
    min-height: var(--target);
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  li:has(.badge) {
    grid-template-columns: minmax(0, 1fr) auto auto;
  }
  /* On a small screen the badge stands below the words, beside the button. */
  @media (max-width: 36rem) {
    li:has(.badge) {
      grid-template-columns: minmax(0, 1fr) auto;
    }
    li:has(.badge) .what {
      grid-column: 1 / -1;
    }
    .badge {
      justify-self: start;
    }
  }
</style>
