<!-- The line of the ad or the CV that a question was chosen for, unless the question quotes it. -->
<script lang="ts">
  import type { JobQuestion } from '../api/jobAds.ts';
  import { jobs } from '#messages';

  interface Props {
    // A job's list keeps no line of the CV, so the quote can be missing.
    question: Pick<JobQuestion, 'reason' | 'text'> & {
      quote: string | null;
      origin?: JobQuestion['origin'];
    };
  }
  const { question }: Props = $props();
  let quote = $derived(question.quote?.replaceAll('**', ''));
  let isQuoted = $derived(quote && question.text.includes(`“${quote.replace(/[.;,]+$/, '')}`));
</script>

{#if !isQuoted || question.origin === 'llm'}
  <p class="small soft" data-reason={question.reason}>
    {#if quote}
      {jobs.reason[question.reason]}
      <q>{quote}</q>
    {:else}
      {jobs.fromCv}
    {/if}
    {#if question.origin === 'llm'}<span class="badge">{jobs.byLlm}</span>{/if}
  </p>
{/if}

<style>
  p {
    max-width: none;
    overflow-wrap: anywhere;
  }
</style>
