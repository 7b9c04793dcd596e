<!-- The bounds of a filter on a number. They apply on Enter, or when a field is left. -->
<script lang="ts">
  import { filterText as s } from '#messages';
  import type { AnswerFilter } from './answerFilters.ts';

  interface Props {
    filter: AnswerFilter | undefined;
    // An empty bound is NaN.
    onchange: (range: { min: number; max: number }) => void;
  }
  let { filter, onchange }: Props = $props();
  const inputs = $state<{ min?: HTMLInputElement; max?: HTMLInputElement }>({});
  let problem = $state('');

  function apply(): void {
    const { min, max } = inputs;
    if (!min || !max) return;
    if (min.validity.badInput || max.validity.badInput) problem = s.notNumber;
    else problem = min.valueAsNumber > max.valueAsNumber ? s.reversed : '';
    if (!problem) onchange({ min: min.valueAsNumber, max: max.valueAsNumber });
  }
</script>

<div>
  {#each ['min', 'max'] as const as bound (bound)}
    <label>
      <span class="small soft">{s[bound]}</span>
      <input
        bind:this={inputs[bound]}
        class="input"
        type="number"
        step="any"
        value={filter?.[bound]}
        aria-invalid={problem !== ''}
        onchange={apply}
      />
    </label>
  {/each}
</div>
{#if problem}<p class="small" role="alert">{problem}</p>{/if}

<style>
  div {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--s2);
  }
  p {
    color: var(--bad);
  }
</style>
