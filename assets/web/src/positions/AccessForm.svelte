<!-- Restricts a position to its hiring team, and its decisions to its decision makers. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { Position } from '../api/hiring.ts';
  import { pipeline } from '../api/pipeline.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import { Form } from '../parts/form.svelte.ts';
  import FormTrouble from '../parts/FormTrouble.svelte';
  import { accessText as s } from '../strings/positionAccess.ts';
  import { positions } from '../strings/positions.ts';
  import { t } from '../strings.ts';
  import PickPeople from './PickPeople.svelte';
  import { type Colleague, deciding, textOf } from './position.ts';

  interface Props {
    position: Position;
    colleagues: readonly Colleague[];
    // Also called with what a colleague has saved meanwhile.
    onchanged: (position: Position) => void;
    onclose: () => void;
  }
  let { position, colleagues, onchanged, onclose }: Props = $props();
  type Access = Pick<Position, 'restricted' | 'team' | 'deciders_only' | 'deciders'>;
  const form = new Form();

  function accessOf({ restricted, team, deciders_only, deciders }: Access): Access {
    return { restricted, team: [...team], deciders_only, deciders: [...deciders] };
  }
  let access = $state(untrack(() => accessOf(position)));
  let first = $state<HTMLElement>();
  onMount(() => first?.focus());

  let managers = $derived(
    deciding(colleagues).filter(({ id, role }) => id !== position.owner && role !== 'admin'),
  );
  let noDeciders = $derived(
    access.deciders_only && access.deciders.length === 0 ? s.noDeciders : undefined,
  );

  async function save(): Promise<void> {
    const now = await pipeline.position(position.id);
    if (JSON.stringify(accessOf(now)) !== JSON.stringify(accessOf(position))) {
      onchanged(now);
      throw new Error(positions.meanwhile);
    }
    onchanged(await pipeline.save(position.id, { ...textOf(now), ...access }));
    announce(s.saved);
    onclose();
  }
</script>

<form class="stack" novalidate onsubmit={(event) => form.submit(event, { deciders: noDeciders }, save)}>
  <FormTrouble {form} />
  <div>
    <label class="choice">
      <input
        type="checkbox"
        aria-describedby="restrict-about"
        bind:this={first}
        bind:checked={access.restricted}
      />
      {s.restrict}
    </label>
    <p class="small soft" id="restrict-about">{s.restrictAbout}</p>
  </div>
  {#if access.restricted}
    <div class="stack tight nested">
      {#if managers.length > 0}
        <PickPeople
          name="team"
          legend={s.team}
          people={managers}
          bind:chosen={access.team}
          error={form.errors['team']}
          invites={false}
        />
      {/if}
      <p class="small soft">{s.always(position.names[position.owner] ?? '')}</p>
    </div>
  {/if}
  <div>
    <label class="choice">
      <input type="checkbox" aria-describedby="limit-about" bind:checked={access.deciders_only} />
      {s.limit}
    </label>
    <p class="small soft" id="limit-about">{s.limitAbout}</p>
  </div>
  {#if access.deciders_only}
    <div class="nested">
      <PickPeople
        name="deciders"
        legend={s.deciders}
        people={deciding(colleagues)}
        bind:chosen={access.deciders}
        error={form.errors['deciders']}
        invites={false}
      />
    </div>
  {/if}
  <div class="row end">
    <button class="button" type="button" onclick={onclose}>{t.cancel}</button>
    <button class="button" type="submit" aria-disabled={form.busy}>{s.save}</button>
  </div>
</form>

<style>
  .nested {
    padding-inline-start: var(--s4);
    border-inline-start: 2px solid var(--line);
  }
  .end {
    justify-content: flex-end;
  }
</style>
