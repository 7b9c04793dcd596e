<!-- One kind of model: the recommended one, its state on each node, and the button that installs it. -->
<script lang="ts">
  import { modelsApi, type ModelStatus } from '../api/models.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import Notice from '../parts/Notice.svelte';
  import { models as s } from '../strings/models.ts';
  import Badge from '../ui/Badge.svelte';
  import Button from '../ui/Button.svelte';
  import ProgressBar from '../ui/ProgressBar.svelte';
  import { Act } from './act.svelte.ts';
  import Fault from './Fault.svelte';
  import { bytes } from './figures.ts';

  let { status, refresh }: { status: ModelStatus; refresh: () => Promise<void> } = $props();
  const act = new Act();
  let heading = $state<HTMLElement>();
  let row = $state<HTMLElement>();
  let started = false;

  let { kind, nodes, recommended } = $derived(status);
  let busy = $derived(act.busy || nodes.some((node) => node.progress));
  let hasOther = $derived(nodes.some((node) => node.model && !node.model.recommended));
  // Nodes that cannot be asked would not be helped by another download.
  let complete = $derived(
    nodes.some((node) => node.model) &&
      nodes.every(
        (node) =>
          ['unreachable', 'unsupported'].includes(node.state) || (node.model?.recommended && !node.error),
      ),
  );
  // The button or the badge then describes every node.
  let isUniform = $derived(
    ['absent', 'installed'].some((state) => nodes.every((node) => node.state === state)),
  );
  let copyDue = $derived(nodes.some((node) => node.state === 'waiting' && !node.error));

  async function install(): Promise<void> {
    if (busy || copyDue) return;
    await act.run(async () => {
      await modelsApi.install(kind);
      announce(s.started(kind));
      await refresh();
      started = true;
    });
  }

  $effect.pre(() => {
    if (!complete || busy) return;
    // The button is about to go, and the focus must not go with it.
    if (row?.contains(document.activeElement)) heading?.focus();
    if (started) announce(s.done(kind));
    started = false;
  });
</script>

<div class="stack tight" data-model={kind}>
  <div class="row" bind:this={row}>
    <div class="text">
      <h3 tabindex="-1" bind:this={heading}>{s.name[kind]}</h3>
      <p class="small soft">
        {recommended.name} · {recommended.licence} ·
        {s.downloadOf(bytes(recommended.bytes), recommended.hub.replace(/^https?:\/\//, ''))}
      </p>
    </div>
    {#if !complete || busy}
      <Button busy={busy || copyDue} onclick={install}>
        {#if busy || copyDue}{s.installing}{:else}{hasOther ? s.replace(kind) : s.install(kind)}{/if}
      </Button>
    {:else}
      <Badge tone="good">{s.state.installed}</Badge>
    {/if}
  </div>
  {#each nodes as { node, state, model, progress, error } (node)}
    {@const where = nodes.length > 1 ? s.node(node) : s.name[kind]}
    {#if progress}
      {@const { done_bytes: done, total_bytes: total } = progress}
      {@const step = done < total ? s.progress(s.state[state], bytes(done), bytes(total)) : s.verifying}
      <ProgressBar label={s.at(where, step)} share={total > 0 ? done / total : 0} />
    {:else if !isUniform}
      <p class="small">{s.at(where, s.state[state])}</p>
    {/if}
    {#if model && !model.recommended}<p class="small">{s.at(where, s.inUse(model.name))}</p>{/if}
    {#if error}<Notice kind="bad" text={s.failure(where, error)} />{/if}
  {/each}
  <Fault trouble={act.trouble} />
</div>

<style>
  .text {
    flex: 1 1 14rem;
    overflow-wrap: anywhere;
  }
  h3 {
    outline: none;
    font-weight: 560;
    line-height: inherit;
  }
</style>
