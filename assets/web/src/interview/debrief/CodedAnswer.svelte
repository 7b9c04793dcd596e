<!-- A question that was answered in the code pad, with a link to the code. -->
<script lang="ts">
  import { debrief as s } from '#messages';
  import type { Coded } from '../../debrief/rows.ts';

  let { answer }: { answer: Coded } = $props();
</script>

<div class="stack tight keep">
  <p><strong dir="auto">{answer.question}</strong></p>
  <p class="small"><a href="{location.pathname}?tab=code">{s.behind.inCode}</a></p>
</div>
