<!-- The start and end of some hours. An end at midnight is stored as 24:00. -->
<script lang="ts">
  import { availability } from '#messages';
  import { isOrdered } from './times.ts';

  interface Props {
    label: string;
    from: string;
    to: string;
  }
  let { label, from = $bindable(), to = $bindable() }: Props = $props();
  const s = availability.hours;
  const uid = $props.id();

  let isValid = $derived(isOrdered({ from, to }));
  let error = $derived(isValid ? {} : { 'aria-invalid': true, 'aria-describedby': uid });

  function setEnd(time: string): void {
    to = time === '00:00' ? '24:00' : time;
  }
</script>

<div>
  <input class="input" type="time" aria-label={s.from({ day: label })} bind:value={from} />
  <span class="soft" aria-hidden="true">–</span>
  <input
    {...error}
    class="input"
    type="time"
    aria-label={s.to({ day: label })}
    bind:value={() => (to === '24:00' ? '00:00' : to), setEnd}
  />
  {#if !isValid}<p class="small" id={uid}>{s.order}</p>{/if}
</div>

<style>
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto minmax(0, 1fr);
    align-items: center;
    gap: var(--s1) 0.375rem;
  }
  input {
    padding-inline: var(--s2) 0;
  }
  input::-webkit-calendar-picker-indicator {
    display: none;
  }
  p {
    grid-column: 1 / -1;
    color: var(--bad);
  }
</style>
