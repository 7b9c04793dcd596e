<!-- In a report, starts a new practice of the harder question that the feedback suggests. -->
<script lang="ts">
  import { repeatApi } from '../api/repeat.ts';
  import Notice from '../../parts/Notice.svelte';
  import { Starter } from '../start/starter.svelte.ts';
  import { reviewText as s } from '#messages';
  import Button from '../../ui/Button.svelte';

  let { interview, answer }: { interview: string; answer: string } = $props();
  const starter = new Starter();
  const create = () => repeatApi.harder(interview, answer);
</script>

<div class="no-print">
  <Button busy={starter.pending === answer} onclick={() => starter.start(answer, create)}>
    {s.harder}
  </Button>
</div>
{#if starter.problem}<Notice kind="bad" text={starter.problem} />{/if}
