<!-- Starts the download of the models, follows it, and reports how it ended. -->
<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import { onMount } from 'svelte';
  import { type ModelKind, modelsApi } from '../../shared/api/models.ts';
  import Notice from '../../parts/Notice.svelte';
  import { modelInstall } from './modelInstall.svelte.ts';
  import { installText as s, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { downloadedShare, missingKinds } from './download.ts';

  // False in a room, where the notice would interrupt an answer.
  let { showFailure }: { showFailure: boolean } = $props();
  const POLL_MS = 1_500;
  let failed = $state.raw<ModelKind[]>([]);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let stopped = false;

  onMount(() => {
    void (modelInstall.stage === 'requested' ? start() : follow());
    return () => {
      stopped = true;
      clearTimeout(timer);
      modelInstall.share = null;
    };
  });

  async function start(): Promise<void> {
    clearTimeout(timer);
    failed = [];
    modelInstall.share = 0;
    try {
      const { items } = await modelsApi.list();
      const size = (kind: ModelKind) => (kind === 'content' ? modelInstall.contentSize : undefined);
      await Promise.all(missingKinds(items).map((kind) => modelsApi.install(kind, size(kind))));
    } catch {
      // `follow` finds the model missing, and reports that.
    }
    modelInstall.stage = 'started';
    await follow();
  }

  // Continues after a failure, because the admin may install the models in another way.
  async function follow(): Promise<void> {
    try {
      const { items } = await modelsApi.list();
      if (stopped) return;
      modelInstall.share = downloadedShare(items);
      failed = modelInstall.share === null ? missingKinds(items) : [];
      if (modelInstall.share === null && failed.length === 0) {
        modelInstall.stage = null;
        toast.show(s.ready);
        return;
      }
    } catch {
      // The server continues the download while this page cannot reach it.
    }
    clearTimeout(timer);
    if (!stopped) timer = setTimeout(follow, failed.length > 0 ? 10 * POLL_MS : POLL_MS);
  }
</script>

{#if showFailure && failed.length > 0}
  <div class="frame no-print">
    <Notice kind="warn">
      <div class="text">
        <p>
          <strong>
            {failed.length > 1 ? s.severalFailed : s.failed({ kind: failed[0] ?? '' })}
          </strong>
          {failed.map((kind) => s.without[kind]).join(' ')}
        </p>
        <p class="row">
          <a href="/help/air-gap">{s.offline}</a>
          <a href="/operation#models">{s.details}</a>
        </p>
      </div>
      <div class="row">
        <Button onclick={start}>{t.retry}</Button>
        <Button variant="quiet" aria-label={s.dismiss} onclick={() => (modelInstall.stage = null)}>
          <X />
        </Button>
      </div>
    </Notice>
  </div>
{/if}

<style>
  .frame {
    max-width: var(--page);
    margin-inline: auto;
    padding: var(--s4) var(--gutter) 0;
  }
  .text {
    flex: 1 1 20rem;
  }
  p {
    max-width: none;
    row-gap: 0;
  }
  a {
    padding-block: 0.125rem;
  }
  strong {
    font-weight: 580;
  }
</style>
