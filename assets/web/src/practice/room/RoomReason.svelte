<!-- In a practice for a job ad, shows why the question was chosen, unless it says so itself. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { jobAds, type JobQuestion } from '../api/jobAds.ts';
  import Reason from '../jobs/Reason.svelte';
  import { quotesLine } from './quotedLine.ts';

  interface Props {
    interview: string;
    question: { question_id: string; text: string };
  }
  const { interview, question }: Props = $props();

  let questions = $state.raw<JobQuestion[]>([]);
  const current = $derived(questions.find((one) => one.question_id === question.question_id));

  onMount(() => {
    // Other practices have no job ad, and the question can be answered without its reason.
    jobAds.practice(interview).then(
      (practice) => (questions = practice.questions),
      () => undefined,
    );
  });
</script>

{#if current && !quotesLine(question.text, current.quote ?? '')}<Reason question={current} />{/if}
