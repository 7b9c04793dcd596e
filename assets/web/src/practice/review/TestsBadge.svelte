<!-- How many example tests a piece of code passed. -->
<script lang="ts">
  import { reviewText as s } from '#messages';

  let { tests }: { tests: { passed: number; total: number } } = $props();
</script>

<span class={['badge', tests.passed === tests.total ? 'good' : 'warn']}>
  {s.code.passed({ passed: tests.passed, total: tests.total })}
</span>
