<!-- The next step of a review: the next unseen answer, and then sending. -->
<script lang="ts">
  import { panelText as s, t } from '#messages';
  import { saying } from '../../../api/client.ts';
  import Notice from '../../../parts/Notice.svelte';
  import Button from '../../../ui/Button.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { entryId, type ReviewQueue } from './queue.svelte.ts';
  import type { Reading } from './reading.svelte.ts';
  import SendDialog from './SendDialog.svelte';
  import { CONTROL } from './shortcuts.ts';
  import { draftsOnReplaced } from './steps.ts';

  interface Props {
    reading: Reading;
    queue: ReviewQueue;
    // By question, the drafts of the whole assignment are sent together.
    batch?: { drafts: number; send: () => void } | undefined;
    onward: () => void;
    onchanged: () => Promise<unknown>;
  }
  let { reading, queue, batch, onward, onchanged }: Props = $props();
  let { handIn, unseen } = $derived(reading);
  let drafts = $derived(
    batch?.drafts ?? handIn?.all_comments.filter((one) => !one.sent_at).length ?? 0,
  );
  let hasComments = $derived(drafts + reading.typed.length > 0);
  let isWaiting = $derived(!!handIn?.status.waiting);
  let leadsOn = $derived(!!batch || unseen.length > 0);
  let isConfirming = $state(false);
  let busy = $state(false);
  let problem = $state('');

  export async function send(): Promise<void> {
    if (busy) return;
    if (batch) return hasComments ? batch.send() : undefined;

    busy = true;
    problem = '';
    try {
      isConfirming = !!handIn && draftsOnReplaced(await reading.prepare()).length > 0;
      if (!isConfirming) await finish();
    } catch (error) {
      problem = saying(error);
      await reading.resource.load();
    }
    busy = false;
  }
  async function finish(): Promise<void> {
    const name = handIn?.review.owner_name ?? '';
    const count = unseen.length;
    const said = handIn && (hasComments || handIn.status.waiting > count) ? [s.sent({ name })] : [];
    const entry = entryId(queue);
    if (handIn) await reading.send();

    queue.postponed.delete(entry);
    if (count > 0) {
      queue.postponed.add(entry);
      said.push(s.stays({ count }));
    }

    const next = await queue.nextToReview();
    if (!next && queue.postponed.size === 0) said.push(s.finished);
    if (said.length > 0) toast.show(said.join(' '));

    void onchanged();
    if (queue.opened === reading.id) queue.open(next);
  }
  function label(): string {
    if (batch) return s.nextPerson;
    if (leadsOn) return handIn?.status.changed ? s.nextChange : s.nextUnseen;
    if (handIn && hasComments) return s.send;
    return isWaiting ? s.markReviewed : s.openNext;
  }
</script>

{#if problem}<Notice kind="bad" text={problem} />{/if}
<footer class="stack tight">
  {#if !batch && leadsOn && drafts > 0}<p class="small soft">{s.wouldStay}</p>{/if}
  <p class="small soft keys">
    <kbd>{CONTROL}</kbd> <kbd>{t.keyNames.enter}</kbd>
    {s.keys.onwardHint} · <kbd>{t.keyNames.escape}</kbd>
    {s.keys.then} <kbd>?</kbd>
    {s.keys.allHint}
  </p>
  <div class="row send">
    <p class="soft" role="status">
      {#if drafts > 0}
        {s.unsent({ count: drafts })}
      {:else if !batch && leadsOn}
        {s.unseen({ count: unseen.length })}
      {:else if handIn && !hasComments}
        {isWaiting ? s.noDrafts : s.reviewed}
      {/if}
    </p>
    {#if leadsOn && hasComments}<Button {busy} onclick={send}>
        {batch ? s.sendAll : s.sendNow}
      </Button>{/if}
    <Button variant="primary" {busy} onclick={leadsOn ? onward : send}>{label()}</Button>
  </div>
</footer>
{#if isConfirming}
  <SendDialog
    title={s.sendReview}
    text={unseen.length > 0 ? s.stays({ count: unseen.length }) : s.becomesReviewed}
    prepare={async () => [await reading.prepare()]}
    send={finish}
    onclose={() => (isConfirming = false)}
  />
{/if}

<style>
  footer {
    margin-block-start: auto;
    padding-block-start: var(--s2);
  }
  .send {
    justify-content: end;
    gap: var(--s2);
    padding-block-start: var(--s3);
    border-block-start: 1px solid var(--line);
  }
  .send p {
    flex: 1 1 8rem;
  }
  @media (pointer: coarse), (max-width: 30rem) {
    .keys {
      display: none;
    }
  }
</style>
