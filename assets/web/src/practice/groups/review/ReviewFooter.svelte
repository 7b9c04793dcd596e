<!-- The next step of a review: the next unseen answer, and then its outcome. -->
<script lang="ts">
  import { conflictText, outcomeText, panelText as s, t } from '#messages';
  import { saying } from '../../../api/client.ts';
  import Notice from '../../../parts/Notice.svelte';
  import Button from '../../../ui/Button.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { groupsApi, type HandIn, type OutcomeChoice } from '../api.ts';
  import { entryId, type ReviewQueue } from './queue.svelte.ts';
  import type { Reading } from './reading.svelte.ts';
  import RedoDialog from './RedoDialog.svelte';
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
  let status = $derived(handIn?.status);
  let isWaiting = $derived(!!status?.waiting);
  let mayDecide = $derived(!!handIn && unseen.length === 0);
  let needsOutcome = $derived(mayDecide && status?.state === 'handed_in');
  let inBatch = $derived(needsOutcome ? undefined : batch);
  let drafts = $derived(
    inBatch?.drafts ?? handIn?.all_comments.filter((one) => !one.sent_at).length ?? 0,
  );
  let hasComments = $derived(drafts + reading.typed.length > 0);
  let leadsOn = $derived(!!inBatch || unseen.length > 0);
  // What is being sent. Without a choice, it is only the comments.
  let confirming = $state.raw<{ choice: OutcomeChoice | undefined }>();
  let redoing = $state.raw<{ handIn: HandIn; saw: OutcomeChoice['saw'] }>();
  let busy = $state(false);
  let problem = $state('');

  export async function send(): Promise<void> {
    if (!inBatch) await (needsOutcome ? accept() : submit());
    else if (hasComments && !busy) inBatch.send();
  }
  export async function askRedo(): Promise<void> {
    if (!handIn) return;
    if (!mayDecide) return toast.show(outcomeText.readFirst);

    const saw = reading.saw();
    await attempt(async () => {
      redoing = { handIn: await prepare(saw), saw };
    });
  }
  function accept(): Promise<void> {
    return submit({ outcome: 'accepted', saw: reading.saw() });
  }
  function redo(questions: number[]): void {
    const saw = redoing?.saw;
    redoing = undefined;
    if (saw) void submit({ outcome: 'redo', questions, saw });
  }
  function submit(choice?: OutcomeChoice): Promise<void> {
    return attempt(async () => {
      if (handIn && draftsOnReplaced(await prepare(choice?.saw)).length > 0)
        confirming = { choice };
      else await finish(choice);
    });
  }
  async function attempt(act: () => Promise<void>): Promise<void> {
    if (busy) return;

    busy = true;
    problem = '';
    try {
      await act();
    } catch (error) {
      problem = saying(error);
      await reading.resource.load();
      void onchanged();
    }
    busy = false;
  }
  async function prepare(saw?: OutcomeChoice['saw']): Promise<HandIn> {
    const current = await reading.prepare();
    if (saw && unseen.length > 0) throw new Error(conflictText.outcome);
    return current;
  }

  // Returns what to tell the coach.
  async function deliver(shown: HandIn, choice?: OutcomeChoice): Promise<string[]> {
    const name = shown.review.owner_name ?? '';
    if (choice) {
      await groupsApi.decide(shown.assignment_id, shown.person_id, choice);
      return [outcomeText.done[choice.outcome]({ name })];
    }

    const isNews = hasComments;
    await groupsApi.send(reading.id, { comments_only: true });
    return isNews ? [s.sent({ name })] : [];
  }
  async function finish(choice?: OutcomeChoice): Promise<void> {
    const count = unseen.length;
    const entry = entryId(queue);
    // A redo takes its row out of the list by question.
    const below = batch && (await queue.neighbour(1));
    const said = handIn ? await deliver(handIn, choice) : [];

    queue.postponed.delete(entry);
    if (count > 0) {
      queue.postponed.add(entry);
      said.push(s.stays({ count }));
    }

    const next = batch ? below : await queue.nextToReview();
    if (!batch && !next && queue.postponed.size === 0) said.push(s.finished);
    if (said.length > 0) toast.show(said.join(' '));

    void onchanged();
    if (queue.opened === reading.id) queue.open(next);
  }

  function label(): string {
    if (needsOutcome) return outcomeText.acceptAndNext;
    if (inBatch) return s.nextPerson;
    if (leadsOn) return status?.changed ? s.nextChange : s.nextUnseen;
    if (handIn && hasComments) return s.send;
    return isWaiting ? s.markReviewed : s.openNext;
  }
  function summary(): string {
    const unchanged = reading.steps.filter((step) => step.unchanged).length;
    if (needsOutcome && unchanged > 0) return outcomeText.someUnchanged({ count: unchanged });
    if (needsOutcome && status && !status.complete && !status.counts) {
      return outcomeText.incomplete({ answered: status.answered, questions: status.questions });
    }
    if (drafts > 0) return s.unsent({ count: drafts });
    if (!inBatch && leadsOn) return s.unseen({ count: unseen.length });
    if (!status || hasComments) return '';
    if (status.state === 'handed_in') return s.noDrafts;
    return status.outcome ? outcomeText.states[status.outcome] : s.reviewed;
  }
  function consequence(choice?: OutcomeChoice): string {
    if (choice) return choice.outcome === 'redo' ? outcomeText.redoAbout : outcomeText.willAccept;
    if (unseen.length > 0) return s.stays({ count: unseen.length });
    return outcomeText.stays;
  }
</script>

{#if problem}<Notice kind="bad" text={problem} />{/if}
<footer class="stack tight">
  {#if needsOutcome && status?.redo && isWaiting}
    <Notice kind="warn" text={outcomeText.notRedone({ count: status.redo_questions.length })} />
  {/if}
  {#if !batch && leadsOn && drafts > 0}<p class="small soft">{s.wouldStay}</p>{/if}
  <p class="small soft keys">
    {#if needsOutcome}
      <kbd>{CONTROL}</kbd> <kbd>{t.keyNames.shift}</kbd> <kbd>{t.keyNames.enter}</kbd>
      {outcomeText.acceptHint}
    {:else}
      <kbd>{CONTROL}</kbd> <kbd>{t.keyNames.enter}</kbd>
      {s.keys.onwardHint}
    {/if}
    · <kbd>{t.keyNames.escape}</kbd>
    {s.keys.then} <kbd>?</kbd>
    {s.keys.allHint}
  </p>
  <div class="row send">
    <p class="soft" role="status">{summary()}</p>
    <div class="row buttons">
      {#if leadsOn && hasComments}
        <Button {busy} onclick={send}>{inBatch ? s.sendAll : s.sendNow}</Button>
      {/if}
      {#if mayDecide && !needsOutcome && status?.redo}
        <Button {busy} onclick={accept}>{outcomeText.acceptInstead}</Button>
      {:else if mayDecide}
        <Button {busy} onclick={askRedo}>{outcomeText.redo}</Button>
      {/if}
      <Button variant="primary" {busy} onclick={leadsOn ? onward : send}>{label()}</Button>
    </div>
  </div>
</footer>
{#if confirming}
  {const { choice } = $derived(confirming)}
  <SendDialog
    title={s.sendReview}
    text={consequence(choice)}
    prepare={async () => [await reading.prepare()]}
    send={() => finish(choice)}
    onclose={() => (confirming = undefined)}
  />
{:else if redoing}
  <RedoDialog
    handIn={redoing.handIn}
    unsaved={reading.unsaved}
    onchoose={redo}
    onclose={() => (redoing = undefined)}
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
  .buttons {
    justify-content: end;
    gap: var(--s2);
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
