<!-- The dialogs before an early start and before the end. -->
<script lang="ts">
  import { dateTime } from '../../formats.ts';
  import Modal from '../../parts/Modal.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { guide, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import type { Interviewer } from './interviewer.svelte.ts';
  import type { Meeting } from './meeting.svelte.ts';

  let { meeting, interviewer }: { meeting: Meeting; interviewer: Interviewer } = $props();
  const { start, end } = guide;
  let { at, coverage } = $derived(interviewer);
  // Without a transcript, a question may still have been put aloud, so only the clicks are known.
  let remaining = $derived.by(() => {
    if (!coverage.isSpoken) return at.left.length > 0 ? end.left({ n: at.left.length }) : '';
    const count = at.left.filter((one) => coverage.notFound?.includes(one.question_id)).length;
    return count > 0 ? end.notFound({ n: count }) : '';
  });

  function close(): void {
    interviewer.confirming = null;
  }
  function leave(): void {
    close();
    meeting.leave();
  }
</script>

<Modal bind:open={() => interviewer.confirming === 'start', close} title={start.earlyTitle}>
  <p>{start.early({ when: dateTime(meeting.details.value?.starts_at) })}</p>
  {#snippet acts()}
    <Button onclick={close}>{t.cancel}</Button>
    <Button variant="primary" onclick={() => interviewer.start()}>{start.now}</Button>
  {/snippet}
</Modal>
<Modal bind:open={() => interviewer.confirming === 'end', close} title={end.title}>
  <p>{meeting.isOffline ? end.aboutOffline : end.about}</p>
  {#each meeting.room.typing as person (person)}
    <Notice kind="warn" text={end.unsent({ name: meeting.nameOf(person) })} />
  {/each}
  {#if remaining}<p class="soft">{remaining}</p>{/if}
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
