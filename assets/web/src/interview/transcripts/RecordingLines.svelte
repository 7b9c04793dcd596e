<!-- The lines of a recording, page by page, each with its speaker to correct. -->
<script lang="ts">
  import type { Schemas } from '../../lib/api/schemas.ts';
  import { transcripts as s } from '#messages';
  import Disclosure from '../../ui/Disclosure.svelte';
  import { elapsed } from '../../shared/answers/figures.ts';

  interface Props {
    lines: Schemas['RecordingLine'][];
    // The name of each speaker.
    names: string[];
  }
  let { lines = $bindable(), names }: Props = $props();

  const PAGE = 50;
  let first = $state(0);
  let list = $state<HTMLElement>();
  let shown = $derived(lines.slice(first, first + PAGE));

  function turn(by: number): void {
    first += by * PAGE;
    list?.focus();
  }
</script>

<Disclosure title={s.checkLines}>
  <p class="small soft" tabindex="-1" bind:this={list}>
    {s.linesShown({ from: first + 1, to: first + shown.length, count: lines.length })}
  </p>
  <ol>
    {#each shown as line, n (first + n)}
      <li>
        <label>
          <span><span class="soft">{elapsed(line.from_ms)}</span> {line.text}</span>
          <select class="input" bind:value={line.speaker}>
            {#each names as name, speaker (speaker)}<option value={speaker}>{name}</option>{/each}
          </select>
        </label>
      </li>
    {/each}
  </ol>
  <div class="row">
    {#if first > 0}
      <button class="button" type="button" onclick={() => turn(-1)}>{s.earlier}</button>
    {/if}
    {#if first + PAGE < lines.length}
      <button class="button" type="button" onclick={() => turn(1)}>{s.later}</button>
    {/if}
  </div>
</Disclosure>

<style>
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  label {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
    padding-block: var(--s2);
    border-block-start: 1px solid var(--line);
    font-weight: 400;
  }
  label > span {
    flex: 1 1 14rem;
  }
  select {
    flex: 0 0 11rem;
    min-width: 0;
  }
</style>
