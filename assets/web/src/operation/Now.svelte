<!-- What goes on at this moment, and how much of the machine it takes. -->
<script lang="ts">
  import type { Overview } from '../api/types.ts';
  import { number } from '../formats.ts';
  import { operation } from '../strings/operation.ts';
  import Bar from './Bar.svelte';
  import { bytes } from './figures.ts';

  let { overview }: { overview: Overview } = $props();
  const s = operation.now;
  let live = $derived([
    { name: s.rooms, value: overview.live.rooms },
    { name: s.sockets, value: overview.live.sockets },
    { name: s.calls, value: overview.live.calls },
    { name: s.callParticipants, value: overview.live.call_participants },
    { name: s.speakers, value: overview.live.speakers },
    { name: s.waiting, value: overview.live.speech_waiting },
  ]);
  let disk = $derived(overview.disk);
  const share = (part: number, whole: number): number => (whole > 0 ? part / whole : 0);
</script>

<section class="card stack" aria-labelledby="now">
  <h2 id="now">{s.title}</h2>
  <dl class="live">
    {#each live as one (one.name)}
      <div>
        <dt class="small soft">{one.name}</dt>
        <dd class="number">{number(one.value)}</dd>
      </div>
    {/each}
  </dl>
  <dl class="machine">
    <div>
      <dt>{s.disk}</dt>
      <dd class="number">{s.free(bytes(disk.free_bytes), bytes(disk.total_bytes))}</dd>
      <dd class="whole"><Bar share={share(disk.total_bytes - disk.free_bytes, disk.total_bytes)} /></dd>
      <dd class="whole small soft">{s.data(bytes(disk.data_bytes))}</dd>
    </div>
  </dl>
  <details>
    <summary>{s.more}</summary>
    <dl class="machine">
      <div>
        <dt>{s.files}</dt>
        <dd class="number">{s.of(number(overview.open_files), number(overview.open_files_max))}</dd>
        <dd class="whole"><Bar share={share(overview.open_files, overview.open_files_max)} /></dd>
      </div>
      <div>
        <dt>{s.memory}</dt>
        <dd class="number">{bytes(overview.memory_bytes)}</dd>
      </div>
    </dl>
  </details>
</section>

<style>
  .live {
    display: grid;
    grid-template-columns: repeat(2, 1fr);
    gap: var(--s4);
  }
  .live div {
    display: flex;
    flex-direction: column-reverse;
    justify-content: flex-end;
  }
  .live dd {
    font-size: var(--head-1);
    font-weight: 650;
    line-height: 1.2;
  }
  .machine {
    display: grid;
    gap: var(--s4);
  }
  summary {
    min-height: var(--target);
    align-content: center;
  }
  .machine div {
    display: grid;
    grid-template-columns: 1fr auto;
    gap: var(--s1) var(--s3);
  }
  .machine dt {
    font-weight: 560;
  }
  .whole {
    grid-column: 1 / -1;
  }
</style>
