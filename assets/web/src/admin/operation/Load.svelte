<!-- What the server is doing now, and its use of the machine. -->
<script lang="ts">
  import type { Overview } from '../../api/types.ts';
  import { number } from '../../formats.ts';
  import { operation } from '#messages';
  import Disclosure from '../../ui/Disclosure.svelte';
  import Section from '../../ui/Section.svelte';
  import Values from '../../ui/Values.svelte';
  import { bytes } from '../../operation/figures.ts';

  let { overview }: { overview: Overview } = $props();
  const s = operation.now;
  let { live, disk } = $derived(overview);
</script>

<Section title={s.title}>
  <Values
    values={[
      [s.rooms, number(live.rooms)],
      [s.calls, number(live.calls)],
      [s.disk, s.free({ free: bytes(disk.free_bytes), total: bytes(disk.total_bytes) })],
    ]}
  />
  <Disclosure title={s.more}>
    <Values
      values={[
        [s.sockets, number(live.sockets)],
        [s.callParticipants, number(live.call_participants)],
        [s.speakers, number(live.speakers)],
        [s.waiting, number(live.speech_waiting)],
        [s.data, bytes(disk.data_bytes)],
        [s.memory, bytes(overview.memory_bytes)],
        [s.files, s.of({ n: number(overview.open_files), most: number(overview.open_files_max) })],
      ]}
    />
  </Disclosure>
</Section>
