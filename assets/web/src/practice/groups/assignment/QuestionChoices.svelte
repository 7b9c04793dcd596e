<!-- Questions to tick. A tick adds the question to the typed lines. -->
<script lang="ts">
  import { typedQuestions } from '../../start/typedQuestions.ts';
  import Checkbox from '../../../ui/Checkbox.svelte';

  interface Props {
    choices: readonly { text: string; quote?: string }[];
    lines: string;
  }
  let { choices, lines = $bindable() }: Props = $props();
  let chosen = $derived(typedQuestions(lines));

  function toggle(line: string, isOn: boolean): void {
    lines = (isOn ? [...chosen, line] : chosen.filter((one) => one !== line)).join('\n');
  }
</script>

<div>
  {#each choices as { text, quote = '' }, index (index)}
    {@const line = text.replace(/\s+/g, ' ').trim()}
    <Checkbox
      label={line}
      about={quote}
      bind:checked={() => chosen.includes(line), (isOn) => toggle(line, isOn)}
    />
  {/each}
</div>

<style>
  div {
    max-height: 15rem;
    padding-inline: var(--s1);
    overflow-y: auto;
  }
</style>
