<!-- The report as text to paste into notes. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { saying } from '../api/client.ts';
  import { api } from '../api/routes.ts';
  import CopyText from '../parts/CopyText.svelte';
  import Modal from '../parts/Modal.svelte';
  import Notice from '../parts/Notice.svelte';
  import { reportText, t } from '#messages';

  let { open = $bindable(), interview }: { open: boolean; interview: string } = $props();
  let text = $state('');
  let trouble = $state('');

  $effect(() => {
    if (open) untrack(() => void read());
  });
  async function read(): Promise<void> {
    trouble = '';
    try {
      text = await api.markdown(interview);
    } catch (error) {
      trouble = saying(error);
    }
  }
</script>

<Modal bind:open title={reportText.report.markdown}>
  {#if trouble}
    <Notice kind="bad" text={trouble}>
      <button class="button" type="button" onclick={read}>{t.retry}</button>
    </Notice>
  {:else if text === ''}
    <p class="soft" role="status">{t.loading}</p>
  {:else}
    <CopyText label={reportText.report.markdownText} value={text} rows={12} primary />
  {/if}
</Modal>
