<!-- The models that are not installed yet, each with its use, size, memory and licence. -->
<script lang="ts">
  import type { OfferedModel } from '../api/setup.ts';
  import { bytes } from '../../operation/figures.ts';
  import ModelLicences from '../operation/ModelLicences.svelte';
  import { models as modelText, setupText as s } from '#messages';
  import Segmented from '../../ui/Segmented.svelte';
  import { lookUp } from '../../lib/names.ts';
  import { sizeLabel } from './sizeLabel.ts';

  interface Props {
    models: readonly OfferedModel[];
    install: boolean;
    // The size of the content model, unless the recommended one was left selected.
    size: string | undefined;
  }
  let { models, install = $bindable(), size = $bindable() }: Props = $props();
  const uid = $props.id();
  let kinds = $derived(models.map(({ kind }) => kind));
</script>

<div class="offer">
  <label class="choice">
    <input type="checkbox" aria-describedby={uid} bind:checked={install} />
    <span class="name">
      {kinds.length > 1 ? s.installBoth : s.install({ kind: kinds[0] ?? '' })}
      <span class="badge good">{s.recommended}</span>
    </span>
  </label>
  <div class="details small soft" id={uid}>
    {#each models as { kind, choices } (kind)}
      {@const chosen =
        choices.find((one) => one.size === size) ?? choices.find((one) => one.recommended)}
      {@const tooLarge = choices.find((one) => !one.fits && !one.recommended)}
      {#if chosen}
        <div>
          <p class="use">
            {lookUp(s.models, kind)}
            <span class="soft">
              · {s.cost({ size: bytes(chosen.bytes), memory: bytes(chosen.memory_bytes) })}
            </span>
          </p>
          {#if install && kind === 'content'}
            <div class="sizes">
              <Segmented
                label={s.size}
                options={choices.map((one) => ({ value: one.size, label: sizeLabel(one) }))}
                describedBy="{uid}-size"
                bind:value={() => chosen.size, (next) => (size = next)}
              />
              <p class="use" id="{uid}-size">
                {lookUp(modelText.sizeAbout, chosen.size)}
                {#if tooLarge}
                  {modelText.tooLarge({
                    size: tooLarge.size,
                    memory: bytes(tooLarge.machine_bytes_min),
                    inCluster: false,
                  })}
                {/if}
              </p>
            </div>
          {/if}
          <ModelLicences choice={chosen} />
        </div>
      {/if}
    {/each}
    <p>
      {s.installAbout({ count: kinds.length })}
      <a href="/help/air-gap" target="_blank">{s.offline}</a>
    </p>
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
  .sizes {
    display: grid;
    gap: 0.25rem;
    margin-block: 0.25rem;
  }
  p {
    max-width: none;
  }
  .use {
    color: var(--ink);
  }
</style>
