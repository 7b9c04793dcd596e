<!-- Personal details, or words that could sound wrong. Only the owner gets them, and decides. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { saying } from '../../api/client.ts';
  import Notice from '../../parts/Notice.svelte';
  import Button from '../../ui/Button.svelte';
  import { reviewApi, type ReviewedAnswer } from '../api/review.ts';
  import { adviceText, leaveOutText as s, reviewText, t } from '#messages';
  import { doubtOf, PERSONAL, shownFindings, topics, without } from './leaveOut.ts';
  import type { ReviewLoader } from './loader.svelte.ts';

  interface Props {
    answer: ReviewedAnswer;
    own: ReviewLoader;
    // Starts another attempt from a draft, where one can follow at once.
    onretry: ((draft?: string) => void) | undefined;
  }
  let { answer, own, onretry }: Props = $props();

  let found = $derived(shownFindings(answer));
  let doubt = $derived(doubtOf(answer));
  let characters = $derived(Array.from(answer.text));
  let root = $state<HTMLElement>();
  // The id of a doubt that was dismissed on this page. Later, “I disagree” takes that back.
  let keptHere = $state('');
  let keepsDetails = $derived(answer.feedback.dismissed?.some(({ id }) => id === PERSONAL));
  let kept = $derived(keptHere || (keepsDetails ? PERSONAL : ''));
  let busy = $state(false);
  let problem = $state('');

  async function keep(id: string, isKept: boolean): Promise<void> {
    const request = isKept ? reviewApi.dismiss : reviewApi.restore;
    busy = true;
    problem = '';
    try {
      await own.change((interview) => request(interview, answer.answer_id, id));
      keptHere = isKept && id !== PERSONAL ? id : '';
      // The button that had the focus is gone.
      await tick();
      root?.querySelector('button')?.focus();
    } catch (error) {
      problem = saying(error);
    }
    busy = false;
  }
</script>

{#if found[0] || kept}
  <div class="stack tight" bind:this={root}>
    {#if found[0]}
      {const id = $derived(found[0].id)}
      <div class={['suggestion', { 'no-print': !doubt }]} data-leave-out={doubt ?? 'personal'}>
        <h3 class="eyebrow">{doubt ? adviceText.next : s.title}</h3>
        {#each doubt ? found.slice(0, 1) : found as { from, to } (from)}
          <p class="small soft">{t.quoted({ text: characters.slice(from, to).join('') })}</p>
        {/each}
        {#if doubt}
          <p class="question">{s.howHeard}</p>
          <p>{s.doubts[doubt]}</p>
          <div class="row no-print">
            <Button {busy} onclick={() => keep(id, true)}>{s.dismiss}</Button>
          </div>
          <p class="small soft">{s.privateDoubt}</p>
        {:else}
          <p class="question">{s.question({ topics: topics(answer).map((it) => s.topics[it]) })}</p>
          <div class="row">
            {#if onretry}
              <Button onclick={() => onretry(without(answer.text, found))}>
                {s.edit({ count: found.length })}
              </Button>
            {/if}
            <Button variant={onretry ? 'quiet' : 'plain'} {busy} onclick={() => keep(id, true)}>
              {s.keep}
            </Button>
          </div>
          <p class="small soft">{s.private}</p>
        {/if}
      </div>
    {:else}
      <div class="row small soft no-print">
        <span role="status">{keptHere ? s.dismissed : s.kept}</span>
        <Button variant="quiet" {busy} onclick={() => keep(kept, false)}>{reviewText.undo}</Button>
      </div>
    {/if}
    {#if problem}<Notice kind="bad" text={problem} />{/if}
  </div>
{/if}

<style>
  .suggestion {
    display: flex;
    flex-direction: column;
    gap: var(--s1);
    padding: var(--s4);
    border: 1px solid transparent;
    border-radius: var(--round-big);
    background: var(--sunken);
  }
  h3 {
    letter-spacing: 0;
  }
  .question {
    font-size: 1rem;
    font-weight: 580;
  }
  .suggestion .row {
    gap: var(--s1) var(--s2);
    margin-block: var(--s1);
  }
</style>
