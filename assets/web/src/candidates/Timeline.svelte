<!-- What happened with a candidate, newest first. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { Candidate } from '../api/candidates.ts';
  import { dateTime } from '../formats.ts';
  import { candidateText } from '../strings/candidates.ts';

  let { events }: { events: Candidate['timeline'] } = $props();
  const s = candidateText.timeline;
  const FIRST = 10;
  let showsAll = $state(false);
  let list = $state<HTMLElement>();

  async function showAll(): Promise<void> {
    showsAll = true;
    await tick();
    (list?.children[FIRST] as HTMLElement | undefined)?.focus();
  }
</script>

<section class="card stack" aria-labelledby="timeline">
  <h2 id="timeline">{s.title}</h2>
  <ol class="stack tight small" bind:this={list}>
    {#each showsAll ? events : events.slice(0, FIRST) as { kind, subject, by, at, reason }, n (n)}
      <li tabindex="-1">
        <p>{s.events[kind](subject ?? '', by ?? '')}</p>
        {#if reason}<p class="written"><q dir="auto">{reason}</q></p>{/if}
        <time class="soft" datetime={at}>{dateTime(at)}</time>
      </li>
    {/each}
  </ol>
  {#if !showsAll && events.length > FIRST}
    <p><button class="button" type="button" onclick={showAll}>{s.all(events.length)}</button></p>
  {/if}
</section>
