<!-- The person's answer as a language model rewrites it, with what is new and what is gone. It is not stored. -->
<script lang="ts">
  import Sparkles from '@lucide/svelte/icons/sparkles';
  import { tick } from 'svelte';
  import { ApiError, saying } from '../../api/client.ts';
  import { type ImprovedAnswer, reviewApi } from '../api/review.ts';
  import Notice from '../../parts/Notice.svelte';
  import { llmText, reviewText as s } from '#messages';
  import Paragraphs from './Paragraphs.svelte';

  let { interview, answer }: { interview: string; answer: string } = $props();

  let improved = $state.raw<ImprovedAnswer | null>(null);
  let heading = $state<HTMLElement>();
  let busy = $state(false);
  let problem = $state('');
  let marks = $derived((improved?.new ?? []).map((span) => ({ ...span, isAdvised: true })));

  async function request(): Promise<void> {
    if (busy) return;
    busy = true;
    problem = '';
    try {
      improved = await reviewApi.improve(interview, answer);
      await tick();
      heading?.focus();
    } catch (error) {
      const isRejected =
        error instanceof ApiError && error.status === 503 && !error.code.startsWith('cluster.');
      problem = isRejected ? s.notImproved : saying(error);
    }
    busy = false;
  }
</script>

{#snippet sentences(title: string, all: string[])}
  {#if all.length > 0}
    <h4 class="eyebrow">{title}</h4>
    <ul>
      {#each all as sentence, index (index)}<li dir="auto">{sentence}</li>{/each}
    </ul>
  {/if}
{/snippet}

<div class="stack tight" data-improved>
  {#if improved}
    <h3 class="eyebrow" tabindex="-1" bind:this={heading}>{s.improved}</h3>
    <Paragraphs text={improved.text} {marks}>
      {#snippet marked(part)}
        <ins>{part.text}</ins><span class="hidden-text">{` ${llmText.isNew}`}</span>
      {/snippet}
    </Paragraphs>
    <p class="small soft">{llmText.rewrittenBy({ model: improved.model })}</p>
    {@render sentences(llmText.leftOut, improved.left_out)}
    {@render sentences(llmText.rejected, improved.rejected)}
  {:else}
    <div class="row no-print">
      <button class="button" type="button" aria-disabled={busy} onclick={request}>
        <Sparkles />{s.improve}
      </button>
      <span class="small soft" role="status">{busy ? s.improving : ''}</span>
    </div>
    {#if problem}<Notice kind="bad" text={problem} />{/if}
  {/if}
</div>

<style>
  h3 {
    outline: none;
    letter-spacing: 0;
  }
  h4 {
    margin-block-start: var(--s2);
    letter-spacing: 0;
  }
  ul {
    padding-inline-start: 1.25rem;
    list-style: disc;
  }
  ins {
    padding-block: 2px;
    border-radius: 3px;
    background: color-mix(in srgb, var(--info) 16%, var(--paper));
    text-decoration: underline dotted var(--info);
    text-underline-offset: 0.3em;
  }
</style>
