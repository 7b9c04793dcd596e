<!-- The final code of each question, with its runs and a replay. Without code it shows nothing. -->
<script lang="ts">
  import type { Id } from '../api/types.ts';
  import { padText } from '../strings/pad.ts';
  import Loaded from '../ui/Loaded.svelte';
  import { Resource } from '../ui/resource.svelte.ts';
  import { padApi } from './api.ts';
  import type { Edit } from './protocol.ts';
  import SolutionReview from './SolutionReview.svelte';

  interface Props {
    interviewId: Id;
    questions: readonly { id: Id; text: string }[];
    nameOf: (personId: Id) => string;
    // Under the caller's own heading.
    embedded?: boolean;
  }
  let { interviewId, questions, nameOf, embedded = false }: Props = $props();

  const id = $derived(interviewId);
  const code = $derived(load(id));

  function load(interview: Id) {
    let edits: Edit[] | undefined;
    return new Resource(async () => {
      const solutions = await padApi.solutions(interview);
      const [runs, tasks] =
        solutions.length > 0
          ? await Promise.all([padApi.runs(interview), padApi.tasks(interview)])
          : [];
      const readEdits = async () => (edits ??= await padApi.edits(interview));
      return { solutions, runs, tasks, readEdits };
    });
  }
</script>

{#if embedded || code.problem || code.value?.solutions.length}
  <section class="stack" aria-label={padText.review.title}>
    {#if !embedded}<h2>{padText.review.title}</h2>{/if}
    <Loaded resource={code}>
      {#snippet children({ solutions, runs = [], tasks = {}, readEdits })}
        {#each solutions as solution (solution.question_id)}
          {@const question = questions.find((one) => one.id === solution.question_id)}
          <SolutionReview
            {solution}
            title={question?.text ?? padText.review.general}
            runs={runs.filter((run) => (run.question_id ?? null) === solution.question_id)}
            task={tasks[solution.question_id ?? '']}
            {readEdits}
            {nameOf}
          />
        {:else}
          <p class="soft">{padText.noCode}</p>
        {/each}
      {/snippet}
    </Loaded>
  </section>
{/if}
