<!-- Confirms an action that cannot be undone. Mount it with `{#if}`. A failure keeps it open. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { saying } from '../api/client.ts';
  import Modal from '../parts/Modal.svelte';
  import Notice from '../parts/Notice.svelte';
  import { t } from '#messages';
  import Button from './Button.svelte';

  interface Props {
    title: string;
    text: string;
    action: string;
    danger?: boolean;
    run: () => Promise<void>;
    onclose: () => void;
    children?: Snippet;
  }
  let { title, text, action, danger = false, run, onclose, children }: Props = $props();
  let open = $state(true);
  let busy = $state(false);
  let problem = $state('');

  async function confirm(): Promise<void> {
    busy = true;
    problem = '';
    try {
      await run();
      open = false;
    } catch (error) {
      problem = saying(error);
    }
    busy = false;
  }
</script>

<Modal bind:open {title} {onclose}>
  <p>{text}</p>
  {@render children?.()}
  {#if problem}<Notice kind="bad" text={problem} />{/if}
  {#snippet acts()}
    <Button onclick={() => (open = false)}>{t.cancel}</Button>
    <Button variant={danger ? 'danger' : 'primary'} {busy} onclick={confirm}>{action}</Button>
  {/snippet}
</Modal>
