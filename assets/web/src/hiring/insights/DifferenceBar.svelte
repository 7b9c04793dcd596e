<!-- How far an interviewer rates below or above the others, who are at the centre. -->
<script lang="ts">
  import { wayOf } from '../../debrief/measures.ts';
  import { levelsApart } from './estimate.ts';
  import { insights as s } from '#messages';
  import Bar from './Bar.svelte';

  let { levels }: { levels: number | null } = $props();
  const LEVELS_SHOWN = 4;

  let text = $derived(
    levels === null
      ? s.unknown
      : s.agreement.difference({ levels: levelsApart(levels), way: wayOf(levels) }),
  );
</script>

<Bar {text} tone="info" from={0.5} to={0.5 + (levels ?? 0) / LEVELS_SHOWN} />
