<!-- One candidate's answer to a question, in their own words. A long one starts folded. -->
<script lang="ts">
  import { elapsed } from '../../shared/answers/figures.ts';
  import { answersText as s, quoteText, t, hiddenCardsText } from '#messages';
  import Badge from '../../ui/Badge.svelte';
  import Button from '../../ui/Button.svelte';
  import type { CandidateAnswer } from '../../shared/answers/api.ts';
  import SuggestedAnswer from '../../shared/answers/SuggestedAnswer.svelte';
  import { fold } from './fold.ts';

  interface Props {
    answer: CandidateAnswer;
    // It is not repeated where it was asked word for word.
    question: string | null;
    showsRound: boolean;
  }
  let { answer, question, showsRound }: Props = $props();
  const uid = $props.id();
  let isOpen = $state(false);
  let isPrinting = $state(false);
  let folded = $derived(fold(answer.passages));
  let passages = $derived(folded && !isOpen && !isPrinting ? folded : answer.passages);
  let debrief = $derived(`/debriefs/${answer.interview_id}`);
</script>

<svelte:window
  onbeforeprint={() => (isPrinting = true)}
  onafterprint={() => (isPrinting = false)}
/>

<article class="stack tight" aria-labelledby={uid}>
  <header>
    <h2 id={uid}><bdi>{answer.display_name}</bdi></h2>
    {#if showsRound}<span class="small soft">{answer.round}</span>{/if}
  </header>
  {#if answer.pending}<p class="small soft">{s.pending}</p>{/if}
  {#if answer.in_code}<p><a href="{debrief}?tab=code">{s.inCode}</a></p>{/if}
  {#each passages as { link, offset_ms, typed, disputes, turns } (link)}
    <p class="place small">
      <a href={link}>{quoteText.inTranscript({ time: elapsed(offset_ms) })}</a>
      {#if typed}<Badge>{s.typed}</Badge>{/if}
    </p>
    {#each disputes as dispute, index (index)}
      <p class="small"><strong>{quoteText.disputed}</strong> <bdi>{dispute}</bdi></p>
    {/each}
    {#each turns as { speaker, text }, index (index)}
      {#if speaker === null}
        <p class="said" dir="auto">{text}</p>
      {:else if text !== question}
        <p class="small soft">
          <bdi>{speaker}</bdi>{t.labelled({ label: '', value: '' })}<bdi>{text}</bdi>
        </p>
      {/if}
    {/each}
  {:else}
    {#if answer.hidden_because}
      {const n = $derived(answer.cards_missing)}
      <p class="soft">
        {s.hidden}. {n > 0 ? hiddenCardsText.missing({ n }) : hiddenCardsText.none}
      </p>
      <p class="small"><a href={debrief}>{s.debrief}</a></p>
    {:else if !answer.in_code && !answer.has_transcript}
      <p class="soft">{s.noTranscript}</p>
      <p class="small"><a href={debrief}>{s.debrief}</a></p>
    {:else if !answer.in_code && answer.suggested.length === 0}
      {#if !answer.pending}<p class="soft">{s.notFound}</p>{/if}
      <p class="small"><a href="{debrief}?tab=transcript">{s.transcript}</a></p>
    {/if}
  {/each}
  {#each answer.suggested as one (one.link)}<SuggestedAnswer answer={one} />{/each}
  {#if answer.truncated && passages !== folded}<p class="small soft">{s.truncated}</p>{/if}
  {#if folded}
    <div class="no-print">
      <Button aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>
        {isOpen ? s.less : s.more}
      </Button>
    </div>
  {/if}
</article>

<style>
  article {
    padding-block: var(--s4) var(--s5);
    border-block-start: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  header,
  .place {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--s2);
  }
  strong {
    color: var(--warn);
  }
  .said {
    font-size: var(--lead);
    white-space: pre-line;
  }
</style>
