<!-- How a run ended. -->
<script lang="ts">
  import type { NewRun } from './api.ts';
  import { outcomeLabel } from './outcomeLabel.ts';

  let { run }: { run: Pick<NewRun, 'status' | 'tests'> } = $props();
  const tests = $derived(run.tests ?? undefined);
  const kind = $derived.by(() => {
    if (run.status !== 'ok') return 'bad';
    if (!tests) return '';
    return tests.passed === tests.total ? 'good' : 'warn';
  });
</script>

<span class="badge {kind}">{outcomeLabel({ status: run.status, tests })}</span>
