<!-- The models that setup can install, each with its use, size and licence. -->
<script lang="ts">
  import type { OfferedModel } from '../api/setup.ts';
  import { bytes } from '../operation/figures.ts';
  import { setupText as s } from '../strings/setup.ts';

  interface Props {
    models: readonly OfferedModel[];
    install: boolean;
  }
  let { models, install = $bindable() }: Props = $props();
  const uid = $props.id();
</script>

<div class="offer">
  <label class="choice">
    <input type="checkbox" aria-describedby={uid} bind:checked={install} />
    <span class="name">{s.install} <span class="badge good">{s.recommended}</span></span>
  </label>
  <div class="details small soft" id={uid}>
    {#each models as model (model.kind)}
      <div>
        <p class="use">{s.models[model.kind]} <span class="soft">· {bytes(model.bytes)}</span></p>
        <p>{s.licence(model.name, model.licence)}</p>
      </div>
    {/each}
    <p>{s.installAbout} <a href="/help/air-gap" target="_blank">{s.offline}</a></p>
  </div>
</div>

<style>
  .offer {
    padding-block-start: var(--s2);
    border-block-start: 1px solid var(--line);
  }
  .name {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--s2);
    font-weight: 560;
  }
  .details {
    display: grid;
    gap: 0.375rem;
    padding-inline-start: 1.625rem;
    overflow-wrap: anywhere;
  }
  .use {
    color: var(--ink);
  }
</style>
