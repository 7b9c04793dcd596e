<!-- What the plan leaves out, and what else is worth doing once today is done. -->
<script lang="ts">
  import { dailyText as s, weekText } from '#messages';
  import type { Today } from './today.ts';

  let { today }: { today: Today } = $props();

  let { job, more, extra_needed } = $derived(today.preparation);
  let weak = $derived(more.filter(({ reason }) => reason === 'weak').length);
</script>

{#if extra_needed > 0}<p class="small soft">{s.leftOut({ count: extra_needed })}</p>{/if}
{#if today.isDone && job?.days_left === 1}
  <p>
    {#if today.activity !== 'mock'}
      <button type="button" onclick={() => today.startMock()}>{weekText.startMock}</button>
    {/if}
    <a href={today.sheetUrl}>{s.lastEvening}</a>
  </p>
{:else if today.isDone && today.activity !== 'interview' && extra_needed === 0 && weak > 0}
  <p class="small soft">{s.weakNext({ count: weak })}</p>
{/if}

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--s4);
    max-width: none;
  }
  a,
  button {
    align-content: center;
    min-height: var(--target);
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-weight: 520;
    text-decoration: none;
    cursor: pointer;
  }
  :is(a, button):hover {
    text-decoration: underline;
  }
</style>
