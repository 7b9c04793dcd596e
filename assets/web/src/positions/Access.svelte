<!-- Who can see a position, and who decides on its candidates. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { Position } from '../api/hiring.ts';
  import { session } from '../session.svelte.ts';
  import { accessText as s } from '../strings/positionAccess.ts';
  import AccessForm from './AccessForm.svelte';
  import type { Colleague } from './position.ts';

  interface Props {
    position: Position;
    colleagues: readonly Colleague[];
    onsaved: (position: Position) => void;
  }
  let { position, colleagues, onsaved }: Props = $props();
  let editing = $state(false);
  let heading = $state<HTMLElement>();

  const namesOf = (ids: string[]): string[] =>
    [...new Set(ids)].map((id) => position.names[id] ?? id);
  let deciders = $derived(position.deciders_only ? position.deciders : []);
  let mayEdit = $derived(
    position.state === 'open' &&
      (position.may_decide || session.me?.role === 'admin' || session.me?.id === position.owner),
  );

  // The form is gone, and the focus with it.
  async function leave(): Promise<void> {
    editing = false;
    await tick();
    heading?.focus();
  }
</script>

<section class="card stack" aria-labelledby="access">
  <div class="row apart">
    <h2 id="access" tabindex="-1" bind:this={heading}>{s.title}</h2>
    {#if mayEdit && !editing}
      <button class="button" type="button" aria-label={s.editLabel} onclick={() => (editing = true)}
        >{s.edit}</button
      >
    {/if}
  </div>
  {#if editing}
    <AccessForm {position} {colleagues} onchanged={onsaved} onclose={leave} />
  {:else}
    <p>
      {position.restricted
        ? s.restricted(namesOf([position.owner, ...position.team, ...deciders]))
        : s.open}
      {s.panels}
    </p>
    {#if deciders.length > 0}<p>{s.decided(namesOf(deciders))}</p>{/if}
  {/if}
</section>

<style>
  h2:focus {
    outline: none;
  }
</style>
