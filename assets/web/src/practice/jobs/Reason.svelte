<!-- The line of the ad or the CV that a question was chosen for. -->
<script lang="ts">
  import type { JobQuestion } from '../api/jobAds.ts';
  import { jobs } from '#messages';

  interface Props {
    // A job's list keeps no line of the CV, so the quote can be missing.
    question: Pick<JobQuestion, 'reason'> & {
      quote: string | null;
      origin?: JobQuestion['origin'];
    };
  }
  const { question }: Props = $props();
</script>

<p class="small soft" data-reason={question.reason}>
  {#if question.quote}
    {jobs.reason[question.reason]}
    <q>{question.quote.replaceAll('**', '')}</q>
  {:else}
    {jobs.fromCv}
  {/if}
  {#if question.origin === 'llm'}<span class="badge">{jobs.byLlm}</span>{/if}
</p>

<style>
  p {
    max-width: none;
    overflow-wrap: anywhere;
  }
</style>
