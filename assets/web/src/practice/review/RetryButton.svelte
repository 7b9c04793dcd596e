<!-- In a report, starts a new practice of an answer's question, or of the harder one that its
     feedback suggests. -->
<script lang="ts">
  import { repeatApi } from '../api/repeat.ts';
  import Notice from '../../parts/Notice.svelte';
  import { Starter } from '../start/starter.svelte.ts';
  import { reviewText as s } from '#messages';
  import Button from '../../ui/Button.svelte';

  interface Props {
    interview: string;
    answer: string;
    isHarder?: boolean;
  }
  let { interview, answer, isHarder = false }: Props = $props();
  const starter = new Starter();
  const create = () => (isHarder ? repeatApi.harder : repeatApi.answer)(interview, answer);
</script>

<div class="no-print">
  <Button busy={starter.pending === answer} onclick={() => starter.start(answer, create)}>
    {isHarder ? s.harder : s.again}
  </Button>
</div>
{#if starter.problem}<Notice kind="bad" text={starter.problem} />{/if}
