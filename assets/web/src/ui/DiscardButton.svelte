<!-- Discards unsaved work after asking. It is for places where a toast cannot offer Undo. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { t } from '#messages';
  import Button from './Button.svelte';
  import Confirm from './Confirm.svelte';

  interface Props {
    label: string;
    variant?: 'plain' | 'primary' | 'quiet';
    busy?: boolean;
    // It runs once the question has closed, so it can move the focus.
    ondiscard: () => unknown;
  }
  let { label, variant = 'plain', busy = false, ondiscard }: Props = $props();
  let isAsking = $state(false);
  let isConfirmed = false;

  function confirm(): Promise<void> {
    isConfirmed = true;
    return Promise.resolve();
  }
  async function close(): Promise<void> {
    const discard = isConfirmed ? ondiscard : null;
    isAsking = isConfirmed = false;
    await tick();
    discard?.();
  }
</script>

<Button {variant} {busy} onclick={() => (isAsking = true)}>{label}</Button>
{#if isAsking}
  <Confirm
    danger
    title={label}
    text={t.discarding.about}
    action={t.discarding.confirm}
    run={confirm}
    onclose={close}
  />
{/if}
