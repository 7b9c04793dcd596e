<!-- Tells a person, until they dismiss it or answer again, why earlier grades may have fallen. -->
<script lang="ts">
  import { deviceStore } from '../../lib/storage.ts';
  import Notice from '../../parts/Notice.svelte';
  import { session } from '../../session.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import type { Preparation } from '../api/questions.ts';
  import { questionsText as s } from '#messages';

  let { preparation }: { preparation: Preparation } = $props();
  // Without the usual prefix, so that signing out does not bring the notice back.
  const key = `regraded.${session.me?.id}`;
  let isRead = $state(deviceStore.read(key) !== '');

  function dismiss(): void {
    isRead = true;
    deviceStore.write(key, 'read');
    document.querySelector<HTMLElement>('h1')?.focus();
  }
</script>

{#if preparation.is_regraded && !isRead}
  <Notice text={s.regraded}><Button onclick={dismiss}>{s.understood}</Button></Notice>
{/if}
