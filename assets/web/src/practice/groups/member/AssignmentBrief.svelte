<!-- What a member reads before answering: the coach's note and the job ad. -->
<script lang="ts">
  import Excerpt from './Excerpt.svelte';
  import LinkedText from './LinkedText.svelte';
  import { briefText as s } from '#messages';

  let { note, ad }: { note: string | null; ad: string | null | undefined } = $props();
</script>

{#snippet part(kind: 'note' | 'ad', text: string)}
  <div class="part">
    <p class="eyebrow">{s[kind].title}</p>
    <Excerpt {text} more={s[kind].more}>
      {#snippet children(shown)}<LinkedText text={shown} />{/snippet}
    </Excerpt>
  </div>
{/snippet}

{#if note || ad}
  <div class="brief">
    {#if note}{@render part('note', note)}{/if}
    {#if ad}{@render part('ad', ad)}{/if}
  </div>
{/if}

<style>
  .brief {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(18rem, 100%), 1fr));
    align-items: start;
    gap: var(--s4) var(--s6);
    text-align: start;
  }
  .part {
    display: grid;
    justify-items: start;
    gap: var(--s1);
    padding-inline-start: var(--s3);
    border-inline-start: 2px solid var(--line);
  }
</style>
