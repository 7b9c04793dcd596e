<!-- A comment in a review. Its author can save it for reuse, and change or withdraw it. -->
<script lang="ts">
  import BookmarkCheck from '@lucide/svelte/icons/bookmark-check';
  import BookmarkPlus from '@lucide/svelte/icons/bookmark-plus';
  import Pencil from '@lucide/svelte/icons/pencil';
  import Trash from '@lucide/svelte/icons/trash';
  import { tick } from 'svelte';
  import { panelText as s } from '#messages';
  import { saying } from '../../../api/client.ts';
  import { session } from '../../../session.svelte.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Button from '../../../ui/Button.svelte';
  import Checkbox from '../../../ui/Checkbox.svelte';
  import Confirm from '../../../ui/Confirm.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { type Comment, groupsApi } from '../api.ts';
  import CommentCard from '../member/CommentCard.svelte';
  import type { SavedComments } from './saved.ts';
  import { contentOf } from './unsaved.svelte.ts';

  interface Props {
    comment: Comment;
    saved: SavedComments;
    isOnReply: boolean;
    readonly: boolean;
    // Null if its answer was replaced.
    onedit: (() => void) | null;
    onchanged: () => void;
  }
  let { comment, saved, isOnReply, readonly, onedit, onchanged }: Props = $props();
  let isOwn = $derived(comment.author_id === session.me?.id);
  let reusable = $derived(saved.all.find(({ text }) => text === comment.text.trim()));
  let isWithdrawing = $state(false);
  let alsoUnsave = $state(true);
  const report = (error: unknown): void => toast.fail(saying(error));

  async function toggleSaved(): Promise<void> {
    const said = reusable ? s.unsavedForReuse : s.savedForReuse;
    await (reusable ? saved.remove(reusable) : saved.add(comment.text));
    toast.show(said);
  }
  async function remove(draft: Comment): Promise<void> {
    await groupsApi.deleteDraft(draft.interview_id, draft);
    onchanged();

    toast.show(s.deleted, async () => {
      await groupsApi.addDraft(draft.interview_id, { ...contentOf(draft), restores: draft.id });
      onchanged();
    });
  }
  async function withdraw(): Promise<void> {
    if (reusable && alsoUnsave) await saved.remove(reusable);
    await groupsApi.withdraw(comment.interview_id, comment.id);
    isWithdrawing = false;
    await tick();

    onchanged();
    toast.show(s.withdrawn);
  }
</script>

<CommentCard {comment} {isOwn}>
  {#snippet actions()}
    {#if isOnReply}<Badge>{s.followUp}</Badge>{/if}
    {#if !comment.sent_at}<Badge>{s.draft}</Badge>{/if}
    {#if isOwn}
      <Button
        variant="quiet"
        aria-label={s.saveForReuse}
        title={s.saveForReuse}
        aria-pressed={!!reusable}
        onclick={() => toggleSaved().catch(report)}
      >
        {#if reusable}<BookmarkCheck />{:else}<BookmarkPlus />{/if}
      </Button>
      {#if comment.sent_at}
        <Button variant="quiet" onclick={() => (isWithdrawing = true)}>{s.withdraw}</Button>
      {:else if !readonly}
        {#if onedit}
          <Button variant="quiet" aria-label={s.edit} title={s.edit} onclick={onedit}>
            <Pencil />
          </Button>
        {/if}
        <Button
          variant="quiet"
          aria-label={s.delete}
          title={s.delete}
          onclick={() => remove(comment).catch(report)}
        >
          <Trash />
        </Button>
      {/if}
    {/if}
  {/snippet}
</CommentCard>
{#if isWithdrawing}
  <Confirm
    danger
    title={s.withdrawTitle}
    text={s.withdrawAbout({ graded: !!comment.band })}
    action={s.withdraw}
    run={withdraw}
    onclose={() => (isWithdrawing = false)}
  >
    <CommentCard {comment} isOwn />
    {#if reusable}<Checkbox label={s.alsoUnsave} bind:checked={alsoUnsave} />{/if}
  </Confirm>
{/if}
