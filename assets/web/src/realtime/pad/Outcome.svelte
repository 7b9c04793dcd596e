<!-- How a run ended. The result of earlier code says so, and has no colour. -->
<script lang="ts">
  import { padText } from '#messages';
  import type { NewRun } from './api.ts';
  import { outcomeLabel } from './outcomeLabel.ts';

  interface Props {
    run: Pick<NewRun, 'status' | 'tests'>;
    isEarlier?: boolean;
  }
  let { run, isEarlier = false }: Props = $props();
  const tests = $derived(run.tests ?? undefined);
  const kind = $derived.by(() => {
    if (isEarlier) return '';
    if (run.status !== 'ok') return 'bad';
    if (!tests) return '';
    return tests.passed === tests.total ? 'good' : 'warn';
  });
</script>

<span class="badge {kind}">{outcomeLabel({ status: run.status, tests })}</span>
{#if isEarlier}<span class="small soft">{padText.onEarlierCode}</span>{/if}
