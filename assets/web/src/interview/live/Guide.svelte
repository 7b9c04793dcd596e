<!-- The interviewer's guide: one question at a time, with ticks, follow-ups and notes. -->
<script lang="ts">
  import ArrowRight from '@lucide/svelte/icons/arrow-right';
  import List from '@lucide/svelte/icons/list';
  import { untrack } from 'svelte';
  import type { Id } from '../../api/types.ts';
  import { commands } from '../../commands.svelte.ts';
  import QuestionNotes from '../notebook/QuestionNotes.svelte';
  import ShowCode from '../../realtime/pad/ShowCode.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { inKit } from '../../rating/plan.ts';
  import { guide as s, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import AllQuestions from './AllQuestions.svelte';
  import Checklist from './Checklist.svelte';
  import GuideQuestion from './GuideQuestion.svelte';
  import type { Interviewer } from './interviewer.svelte.ts';
  import type { Meeting } from './meeting.svelte.ts';
  import Probes from './Probes.svelte';
  import { canUndoStart, isAhead } from './rules.ts';
  import { askedFor } from '../../shared/rounds/adjustments.ts';

  let { meeting, interviewer }: { meeting: Meeting; interviewer: Interviewer } = $props();
  let root = $state<HTMLElement>();
  // The question whose notes are shown instead of the current one's. Null is the general notes.
  let pinned = $state<Id | null | undefined>();

  let { room } = $derived(meeting);
  let { view } = $derived(room);
  let { at, page, kit } = $derived(interviewer);
  let ahead = $derived(isAhead(view));
  let currentId = $derived((at.topic?.question ?? at.question)?.question_id ?? null);
  let shownId = $derived(page === 'wrap-up' ? null : pinned === undefined ? currentId : pinned);
  let shown = $derived(view.questions.find((one) => one.question_id === shownId));
  let planned = $derived(shownId ? inKit(kit.value, shownId) : null);
  let isEarlier = $derived(page === 'question' && shownId !== currentId);
  let wishes = $derived(meeting.details.value ? askedFor(meeting.details.value.adjustments) : []);
  let sent = $derived(room.notes.map((note) => ({ ...note, author: meeting.nameOf(note.by) })));
  let isAutomatic = $derived(meeting.mode === 'call' && !meeting.early && !view.was_reset);
  // The conversation is under way, and no interviewer has selected a question.
  let isFree = $derived(
    !at.question && at.left.length > 0 && interviewer.coverage.isSpoken && !ahead,
  );
  let covered = $derived(at.left.map((one) => interviewer.coverage.has(one.question_id)));
  let isFarAlong = $derived(isFree && 2 * covered.filter(Boolean).length >= covered.length);
  let primary = $derived.by(() => {
    const act = (label: string, run: () => void, isNext = false) => ({ label, run, isNext });
    if (ahead) return act(s.start.button, () => interviewer.requestStart());
    if (page === 'wrap-up') return act(s.end.button, () => (interviewer.confirming = 'end'));
    if (isEarlier) return act(s.toCurrent, () => (pinned = undefined));
    if (!at.question && !at.left[0]) return act(s.own, () => (interviewer.page = 'all'));
    if (isFarAlong) return act(s.wrapUp.button, () => (interviewer.page = 'wrap-up'));
    const label = !at.left[0] ? s.wrapUp.button : at.question ? s.next : s.first;
    return act(label, () => interviewer.next(), true);
  });

  // When a colleague moves on, a note that is being typed stays on its own question.
  let before = untrack(() => currentId);
  function moveOn(): void {
    const field = document.activeElement;
    const typedOn = pinned === undefined ? before : pinned;
    const isTyping = field?.matches('textarea[name="note"]') && root?.contains(field);
    pinned = isTyping && interviewer.notebook.own(typedOn).text ? typedOn : undefined;
    if (!isTyping && page === 'wrap-up') interviewer.page = 'question';
    before = currentId;
  }
  $effect.pre(() => {
    if (currentId !== before) untrack(moveOn);
  });

  // The list that had the focus is about to be hidden.
  $effect.pre(() => {
    if (page === 'all' || !document.activeElement?.closest('[data-all-questions]')) return;
    untrack(() => root)
      ?.closest<HTMLElement>('[role="tabpanel"]')
      ?.focus();
  });

  function open(question: Id): void {
    pinned = question === currentId ? undefined : question;
    interviewer.page = 'question';
  }
</script>

<div class="guide" bind:this={root}>
  {#if !kit.value && kit.problem}
    <Notice kind="bad" text="{s.noKit} {kit.problem}">
      <Button onclick={() => kit.load()}>{t.retry}</Button>
    </Notice>
  {/if}
  <div hidden={page !== 'all'} data-all-questions>
    <AllQuestions {room} {interviewer} onopen={open} />
  </div>
  {#if page !== 'all'}
    {#if isEarlier}
      <p class="earlier small" role="status">{s.earlier}</p>
      <ShowCode {meeting} questionId={shownId} />
    {/if}
    {#if shown}
      <GuideQuestion {meeting} {interviewer} question={shown} isCurrent={!isEarlier} />
    {:else if page === 'wrap-up'}
      <h2>{s.wrapUp.title}</h2>
      <p class="soft">{s.wrapUp.about}</p>
    {:else}
      <div class="row apart">
        <h2>{ahead ? s.start.title : isFree ? s.briefing.questions : s.introduction}</h2>
        {#if !at.question && canUndoStart(view)}
          <Button busy={interviewer.busy} onclick={() => interviewer.undoStart()}>
            {s.start.undo}
          </Button>
        {/if}
      </div>
      {#if ahead}
        <p class="soft">{isAutomatic ? s.start.automatic : s.start.manual}</p>
      {:else if isFree}
        <Checklist {interviewer} />
      {:else if !at.question}
        <p class="soft">{at.left[0] ? s.firstIs({ text: at.left[0].text }) : s.nothingPlanned}</p>
      {/if}
      {#if wishes.length > 0}<Notice kind="warn" text={s.asksFor({ wishes })} />{/if}
    {/if}
    <QuestionNotes
      notebook={interviewer.notebook}
      questionId={shownId}
      points={planned?.looks_for ?? []}
      {sent}
    >
      {#snippet between()}
        {#if planned && planned.probes.length > 0 && !meeting.over}
          {#key shownId}<Probes {interviewer} probes={planned.probes} />{/key}
        {/if}
      {/snippet}
    </QuestionNotes>
    {#if primary.isNext && covered[0] && !isFree}<p class="small soft">{s.nextCovered}</p>{/if}
  {/if}
</div>
{#if !meeting.over}
  <div class="footer">
    {#if !ahead}
      <Button
        variant="quiet"
        onclick={() => (interviewer.page = page === 'all' ? 'question' : 'all')}
      >
        <List />{page === 'all' ? s.all.back : s.all.title}
      </Button>
    {/if}
    {#if page !== 'all'}
      <Button
        variant="primary"
        busy={interviewer.busy}
        title={primary.isNext ? at.left[0]?.text : undefined}
        aria-keyshortcuts={primary.isNext && commands.singleKeys ? 'n' : undefined}
        onclick={({ detail }) => detail < 2 && primary.run()}
      >
        {primary.label}{#if primary.isNext}<ArrowRight />{/if}
      </Button>
    {/if}
  </div>
{/if}

<style>
  .guide {
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--s2);
    min-height: 0;
    /* Leaves room for focus rings inside the scrolling area. */
    margin: calc(-1 * var(--s1));
    padding: var(--s1);
    overflow-y: auto;
  }
  .guide :global(h2) {
    font-size: 1.125rem;
    line-height: 1.33;
    letter-spacing: -0.01em;
    text-wrap: pretty;
    overflow-wrap: anywhere;
  }
  .earlier {
    color: var(--warn);
    font-weight: 560;
  }
  .footer {
    display: flex;
    gap: var(--s2);
  }
  .footer :global(.button.quiet) {
    border-color: transparent;
    color: var(--ink-soft);
  }
  .footer :global(.button.quiet:not(:hover)) {
    background: none;
  }
  .footer :global(.primary) {
    margin-inline-start: auto;
  }
</style>
