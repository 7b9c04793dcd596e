<!-- In the demo: says that the answers are samples, and offers the models that it lacks. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import ModelOffer from '../../admin/setup/ModelOffer.svelte';
  import { forgetDemoRole, wantedDemoRole } from '../../lib/demoKey.ts';
  import { tabStore } from '../../lib/storage.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import Notice from '../../parts/Notice.svelte';
  import { session, signOut } from '../../session.svelte.ts';
  import { demo } from '../../shared/demo.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import FormDialog from '../../ui/FormDialog.svelte';
  import ProgressBar from '../../ui/ProgressBar.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { installProgress, startInstall } from './install.ts';
  import { demoNote as s } from '#messages';

  // False on pages that only need the dialog.
  let { isShown }: { isShown: boolean } = $props();

  const POLL_MS = 1_500;
  const INSTALLING_KEY = 'greenroom.demo-installing';
  const form = new Form();
  let install = $state(true);
  let size = $state<string>();
  let failure = $state('');
  let timer: ReturnType<typeof setTimeout> | undefined;
  let missing = $derived(demo.status?.models ?? []);

  onMount(() => {
    // Without an answer the page is as on any other server.
    void demo.load().then(resume, () => undefined);
    return () => clearTimeout(timer);
  });

  async function resume(isDemo: boolean): Promise<void> {
    const wanted = demo.status?.demo_accounts?.find(({ role }) => role === wantedDemoRole());
    // The sign-in page then enters as that person.
    if (wanted && wanted.email !== session.me?.email) return signOut();

    forgetDemoRole();
    if (isDemo && tabStore.read(INSTALLING_KEY)) await follow();
  }

  async function start(): Promise<void> {
    if (install) {
      await startInstall(size);
      [demo.installShare, failure] = [0, ''];
      tabStore.write(INSTALLING_KEY, 'yes');
      void follow();
    }
    [demo.isOffering, install] = [false, true];
  }

  async function follow(): Promise<void> {
    try {
      const progress = await installProgress();
      if (progress.share === null) return await finish(progress.failure);
      demo.installShare = progress.share;
    } catch {
      // The server continues the download while this page cannot reach it.
    }
    timer = setTimeout(follow, POLL_MS);
  }

  async function finish(why: string): Promise<void> {
    await demo.load();
    [demo.installShare, failure] = [null, why];
    tabStore.write(INSTALLING_KEY, '');
    if (missing.length === 0) toast.show(s.ready);
  }
</script>

{#if demo.status && isShown}
  <div class="note no-print small" data-demo-note>
    <Notice>
      <p>{s.samples}</p>
      <div class="row">
        {#if demo.installShare !== null}
          <div class="bar"><ProgressBar label={s.installing} share={demo.installShare} /></div>
        {:else if missing.length > 0}
          <Button aria-haspopup="dialog" onclick={() => (demo.isOffering = true)}>
            {s.install}
          </Button>
        {/if}
        <Button variant="quiet" onclick={signOut}>{s.otherRole}</Button>
      </div>
    </Notice>
    {#if failure}<Notice kind="bad" text={s.failed({ why: failure })} />{/if}
  </div>
{/if}

{#if demo.isOffering && missing.length > 0}
  <FormDialog
    title={s.title}
    action={s.confirm}
    {form}
    checks={{}}
    run={start}
    onclose={() => (demo.isOffering = false)}
  >
    <ModelOffer models={missing} bind:install bind:size />
    <p class="small soft">{s.temporary}</p>
  </FormDialog>
{/if}

<style>
  .note {
    display: grid;
    gap: var(--s2);
    margin-block-end: var(--s4);
  }
  .note :global(.notice) {
    padding-block: var(--s2);
  }
  .note p {
    max-width: none;
  }
  .bar {
    min-width: 14rem;
  }
</style>
