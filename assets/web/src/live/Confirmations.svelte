<!-- The dialogs before an early start and before the end. -->
<script lang="ts">
  import { dateTime } from '../formats.ts';
  import Modal from '../parts/Modal.svelte';
  import { guide } from '../strings/guide.ts';
  import { t } from '../strings.ts';
  import Button from '../ui/Button.svelte';
  import type { Interviewer } from './interviewer.svelte.ts';
  import type { Meeting } from './meeting.svelte.ts';

  let { meeting, interviewer }: { meeting: Meeting; interviewer: Interviewer } = $props();
  const { start, end } = guide;
  let unasked = $derived(interviewer.at.left.length);

  function close(): void {
    interviewer.confirming = null;
  }
  function leave(): void {
    close();
    meeting.leave();
  }
</script>

<Modal bind:open={() => interviewer.confirming === 'start', close} title={start.earlyTitle}>
  <p>{start.early(dateTime(meeting.details.value?.starts_at))}</p>
  {#snippet acts()}
    <Button onclick={close}>{t.cancel}</Button>
    <Button variant="primary" onclick={() => interviewer.start()}>{start.now}</Button>
  {/snippet}
</Modal>
<Modal bind:open={() => interviewer.confirming === 'end', close} title={end.title}>
  <p>{end.about}</p>
  {#if unasked > 0}<p class="soft">{end.left(unasked)}</p>{/if}
  {#snippet acts()}
    <Button onclick={close}>{t.cancel}</Button>
    {#if meeting.joined}<Button onclick={leave}>{end.leave}</Button>{/if}
    <button
      class="button danger"
      type="button"
      aria-disabled={interviewer.ending}
      onclick={() => interviewer.end()}
    >
      {end.confirm}
    </button>
  {/snippet}
</Modal>
