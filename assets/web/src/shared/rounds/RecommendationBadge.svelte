<!-- What an interviewer recommends. -->
<script lang="ts">
  import type { Recommendation } from '../../api/hiring.ts';
  import { debrief } from '#messages';

  let { recommendation }: { recommendation: Recommendation } = $props();
  const TONES = { strong_no: 'bad', no: 'warn', yes: 'info', strong_yes: 'good' };
</script>

<span class="badge {TONES[recommendation]}" data-recommendation={recommendation}>
  {debrief.recommendations.names[recommendation]}
</span>
