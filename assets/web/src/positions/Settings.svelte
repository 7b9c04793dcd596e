<!-- For how long data stay, what candidates are asked; and the end of a position. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { saying } from '../api/client.ts';
  import type { Position } from '../api/hiring.ts';
  import { pipeline } from '../api/pipeline.ts';
  import { date } from '../formats.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import Modal from '../parts/Modal.svelte';
  import Notice from '../parts/Notice.svelte';
  import { positions as s } from '../strings/positions.ts';
  import { t } from '../strings.ts';
  import { goesOn } from './position.ts';
  import SettingsForm from './SettingsForm.svelte';

  interface Props {
    position: Position;
    closing: boolean;
    onsaved: (position: Position) => void;
  }
  let { position, closing = $bindable(), onsaved }: Props = $props();

  let editing = $state(false);
  let busy = $state(false);
  let trouble = $state('');
  let heading = $state<HTMLElement>();

  let days = $derived(position.retention_days);
  let goes = $derived.by(() => {
    if (days === null) return s.settings.goesByRule;
    const { closed_at } = position;
    return closed_at
      ? s.settings.goesOn(date(goesOn(closed_at, days)))
      : s.settings.goesAfter(days);
  });
  let closeGoes = $derived(
    days === null
      ? s.settings.closeGoesByRule(position.candidates)
      : s.settings.closeGoes(
          position.candidates,
          date(goesOn(new Date().toISOString(), days)),
        ),
  );

  // The form is gone, and the focus with it.
  async function leave(): Promise<void> {
    editing = false;
    await tick();
    heading?.focus();
  }
  async function close(): Promise<void> {
    if (busy) return;
    busy = true;
    trouble = '';
    try {
      const closed = await pipeline.close(position.id);
      closing = false;
      announce(s.settings.closed(closed.title));
      onsaved(closed);
    } catch (error) {
      trouble = saying(error);
    }
    busy = false;
  }
</script>

<section class="card stack" aria-labelledby="settings">
  <div class="row apart">
    <h2 id="settings" tabindex="-1" bind:this={heading}>{s.settings.title}</h2>
    {#if !editing && position.state === 'open'}
      <button
        class="button"
        type="button"
        aria-label={s.settings.editLabel}
        onclick={() => (editing = true)}>{s.settings.edit}</button
      >
    {/if}
  </div>
  {#if editing}
    <SettingsForm
      {position}
      onsaved={(saved) => {
        onsaved(saved);
        void leave();
      }}
      onmeanwhile={onsaved}
      oncancel={leave}
    />
  {:else}
    <p>{goes}</p>
    <p>{position.asks_demographics ? s.settings.asked : s.settings.notAsked}</p>
    {#if position.state === 'open'}
      <div>
        <button class="button" type="button" onclick={() => (closing = true)}
          >{s.settings.close}</button
        >
      </div>
    {/if}
  {/if}
</section>

<Modal bind:open={closing} title={s.settings.closeTitle(position.title)}>
  {#if trouble}<Notice kind="bad" text={trouble} />{/if}
  <p>{s.settings.closeAbout}</p>
  {#if position.candidates > 0}<p>{closeGoes}</p>{/if}
  {#snippet acts()}
    <button class="button" type="button" onclick={() => (closing = false)}>{t.cancel}</button>
    <button class="button danger" type="button" aria-disabled={busy} onclick={close}
      >{s.settings.closeNamed(position.title)}</button
    >
  {/snippet}
</Modal>

<style>
  h2:focus {
    outline: none;
  }
</style>
