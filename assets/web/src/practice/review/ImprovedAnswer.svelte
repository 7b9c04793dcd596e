<!-- The person's answer as a language model rewrites it, on request. It is not stored. -->
<script lang="ts">
  import Sparkles from '@lucide/svelte/icons/sparkles';
  import { tick } from 'svelte';
  import { ApiError, saying } from '../../api/client.ts';
  import { type ImprovedAnswer, reviewApi } from '../api/review.ts';
  import Notice from '../../parts/Notice.svelte';
  import { reviewText as s } from '#messages';
  import MarkedText from './MarkedText.svelte';

  let { interview, answer }: { interview: string; answer: string } = $props();

  let improved = $state.raw<ImprovedAnswer | null>(null);
  let heading = $state<HTMLElement>();
  let busy = $state(false);
  let problem = $state('');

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

<div class="stack tight" data-improved>
  {#if improved}
    <h3 class="eyebrow" tabindex="-1" bind:this={heading}>{s.improved}</h3>
    <MarkedText text={improved.text} />
    <p class="small soft">{s.improvedBy({ model: improved.model })}</p>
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
</style>
