<!-- The open hand-in: moves between its answers, rounds and neighbours, and sends the review. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronUp from '@lucide/svelte/icons/chevron-up';
  import X from '@lucide/svelte/icons/x';
  import { onMount, untrack } from 'svelte';
  import { saying } from '../../../api/client.ts';
  import { register } from '../../../commands.svelte.ts';
  import { announce } from '../../../parts/announce.svelte.ts';
  import Notice from '../../../parts/Notice.svelte';
  import { unlessMissing } from '../../api/questions.ts';
  import { onChange } from '../../questions/onChange.svelte.ts';
  import { recentWeekday } from '../../start/recentDay.ts';
  import Button from '../../../ui/Button.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import Select from '../../../ui/Select.svelte';
  import TextField from '../../../ui/TextField.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { groupsApi } from '../api.ts';
  import { keepFresh } from '../refresh.ts';
  import { panelText as s, t } from '#messages';
  import ReviewStep from './ReviewStep.svelte';
  import type { Roster } from '../assignment/roster.svelte.ts';
  import { stepsOf } from './steps.ts';
  import type { UnsavedComments } from './unsaved.svelte.ts';

  interface Props {
    interview: string;
    questions: readonly string[];
    roster: Roster;
    unsaved: UnsavedComments;
    readonly: boolean;
    onchanged: () => Promise<unknown>;
    onsendall: () => void;
  }
  let { interview, questions, roster, unsaved, readonly, onchanged, onsendall }: Props = $props();
  const CONTROL = /Mac|iP/.test(navigator.userAgent) ? '⌘' : t.keyNames.control;
  const id = untrack(() => interview);
  const resource = new Resource(() => unlessMissing(groupsApi.handIn(id)));
  let handIn = $derived(resource.value || null);
  let name = $derived(handIn?.review.owner_name ?? s.title);
  let steps = $derived(handIn ? stepsOf(questions, handIn) : []);
  let last = $derived(roster.byQuestion ? questions.length - 1 : steps.length);
  let at = $derived(Math.min(roster.step, last));
  let typed = $derived(unsaved.keysOf(id).flatMap((key) => unsaved.get(key)?.text || []));
  let drafts = $derived(
    (roster.byQuestion
      ? roster.list.value?.drafts
      : handIn?.comments.filter((one) => !one.sent_at).length) ?? 0,
  );
  let hasComments = $derived(drafts + typed.length > 0);
  let rounds = $derived(
    handIn?.rounds.map((one, n, all) => ({
      value: one.interview_id,
      label: s.roundOf({ round: n + 1, all: all.length, day: recentWeekday(one.handed_in_at) }),
    })) ?? [],
  );
  let panel = $state<HTMLElement>();
  let shown = $state<ReviewStep>();
  let busy = $state(false);
  let problem = $state('');
  const close = (): void => roster.open(null);

  keepFresh(() => resource.load());
  onChange(
    () => unsaved.revision,
    () => void resource.load(),
  );
  $effect(() => {
    if (handIn) roster.person = handIn.person_id;
  });
  onMount(() => {
    panel?.focus({ preventScroll: true });
    showTop();
    return register([
      {
        id: 'review-onward',
        label: s.keys.onward,
        keys: [CONTROL, t.keyNames.enter],
        shownOnly: true,
        run: () => move(1),
      },
      {
        id: 'review-send',
        label: s.keys.send,
        keys: [CONTROL, t.keyNames.shift, t.keyNames.enter],
        shownOnly: true,
        run: send,
      },
      {
        id: 'review-close',
        label: s.keys.leave,
        keys: [t.keyNames.escape],
        shownOnly: true,
        run: close,
      },
      { id: 'review-down', label: s.nextAnswer, keys: ['j'], run: () => turn(1) },
      { id: 'review-up', label: s.previousAnswer, keys: ['k'], run: () => turn(-1) },
      { id: 'review-next', label: s.nextPerson, keys: ['n'], run: () => visit(1, false) },
      { id: 'review-previous', label: s.previousPerson, keys: ['p'], run: () => visit(-1, false) },
    ]);
  });

  // In a narrow window the panel scrolls with the page.
  function showTop(): void {
    if (panel?.offsetParent) window.scrollTo(0, 0);
  }
  function turn(direction: 1 | -1): void {
    if (!handIn) return;
    roster.goTo(Math.max(0, Math.min(last, at + direction)));
    announce(`${position()}. ${steps[at]?.question ?? s.whole}`);
    showTop();
  }
  async function visit(direction: 1 | -1, isTyping: boolean): Promise<void> {
    const row = await roster.neighbour(direction);
    if (!row) return toast.show(s.endOfList);
    unsaved.isTyping = isTyping;
    roster.openRow(row);
  }
  function move(direction: 1 | -1): void {
    const isTyping = !matchMedia('(pointer: coarse)').matches;
    void shown?.save();
    if (roster.byQuestion) return void visit(direction, isTyping);
    turn(direction);
    if (isTyping) shown?.focus();
  }
  async function send(): Promise<void> {
    if (busy || readonly || resource.value === null) return;
    if (roster.byQuestion) return hasComments ? onsendall() : undefined;
    const said = handIn && (hasComments || !handIn.reviewed_at) ? s.sent({ name }) : '';
    [busy, problem] = [true, ''];
    try {
      if (handIn) await unsaved.saveForSending(id).then(() => groupsApi.send(id));
      const next = await roster.nextToReview();
      if (said || !next) toast.show(next ? said : `${said} ${s.finished}`);
      if (roster.opened === id) roster.openRow(next);
    } catch (error) {
      problem = saying(error);
      await resource.load();
    }
    busy = false;
    await onchanged();
  }
  function onkeydown(event: KeyboardEvent): void {
    if (event.defaultPrevented || event.isComposing || event.repeat) return;
    if (document.querySelector('dialog[open]')) return;
    const text = document.getElementById('review-text');
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      if (event.shiftKey) void send();
      else move(1);
    } else if (event.key.startsWith('Page') && event.target instanceof HTMLTextAreaElement) {
      // A long answer can be read without leaving the comment box.
      event.preventDefault();
      text?.scrollBy(0, (event.key === 'PageUp' ? -0.8 : 0.8) * text.clientHeight);
    } else if (event.key === 'Escape') {
      const isInField = (event.target as Element).matches('textarea, select');
      if (isInField) (text ?? panel)?.focus();
      else close();
    }
  }

  function position(): string {
    return at < steps.length ? s.position({ number: at + 1, total: steps.length }) : s.overall;
  }
</script>

<svelte:window {onkeydown} />

<section class="stack" aria-labelledby="review-name" tabindex="-1" bind:this={panel}>
  <header>
    <h2 id="review-name" dir="auto">{name}</h2>
    {#if handIn}
      {@const up = roster.byQuestion ? s.previousPerson : s.previousAnswer}
      {@const down = roster.byQuestion ? s.nextPerson : s.nextAnswer}
      <span class="soft">{position()}</span>
      <Button
        variant="quiet"
        aria-label={up}
        title={up}
        busy={!roster.byQuestion && at === 0}
        onclick={() => move(-1)}
      >
        <ChevronUp />
      </Button>
      <Button
        variant="quiet"
        aria-label={down}
        title={down}
        busy={!roster.byQuestion && at === last}
        onclick={() => move(1)}
      >
        <ChevronDown />
      </Button>
    {/if}
    <Button variant="quiet" aria-label={s.close} onclick={close}><X /></Button>
  </header>
  <Loaded {resource}>
    {#if handIn}
      {#if rounds.length > 1}
        <Select
          hideLabel
          name="round"
          label={s.round}
          options={rounds}
          value={id}
          onchange={(round) => roster.open(round)}
        />
      {/if}
      <ReviewStep bind:this={shown} {handIn} {steps} {at} {unsaved} {readonly} />
      {#if !roster.byQuestion && at < last}<div class="stack onward">
          <Button onclick={() => move(1)}>
            {at + 1 < last ? s.nextAnswer : s.whole}<ChevronDown />
          </Button>
        </div>{/if}
      {#if problem}<Notice kind="bad" text={problem} />{/if}
    {:else}
      <Notice kind="warn" text={s.gone} />
      {#if typed.length > 0}<TextField
          readonly
          name="kept"
          rows={4}
          label={s.kept}
          value={typed.join('\n\n')}
        />{/if}
    {/if}
    <footer class="stack tight">
      {#if readonly}
        <p class="soft">{s.archived}</p>
      {:else}
        <p class="small soft keys">
          <kbd>{CONTROL}</kbd> <kbd>{t.keyNames.enter}</kbd>
          {s.keys.onwardHint} · <kbd>{t.keyNames.escape}</kbd>
          {s.keys.then} <kbd>?</kbd>
          {s.keys.allHint}
        </p>
        <div class="row send">
          <p class="soft" role="status">
            {#if drafts > 0}{s.unsent({
                count: drafts,
              })}{:else if handIn && !hasComments}{handIn.reviewed_at
                ? s.reviewed
                : s.noDrafts}{/if}
          </p>
          {#if roster.byQuestion}
            {#if hasComments}<Button onclick={send}>{s.sendAll}</Button>{/if}
            <Button variant="primary" onclick={() => move(1)}>{s.nextPerson}</Button>
          {:else}
            <Button variant="primary" {busy} onclick={send}>
              {#if handIn && hasComments}
                {s.send}
              {:else}
                {handIn && !handIn.reviewed_at ? s.markReviewed : s.openNext}
              {/if}
            </Button>
          {/if}
        </div>
      {/if}
    </footer>
  </Loaded>
</section>

<style>
  section {
    gap: var(--s2);
  }
  section:focus {
    border-radius: 0;
    outline: none;
  }
  header {
    display: flex;
    align-items: center;
    background: var(--paper);
  }
  header span {
    margin-inline: var(--s2) var(--s1);
    white-space: nowrap;
  }
  header :global(.button) {
    flex: none;
    padding: 0;
  }
  h2 {
    flex: 1;
    font-size: 1.0625rem;
    overflow-wrap: anywhere;
  }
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
  @media screen and (min-width: 70rem) {
    /* The header's arrows stay in view. */
    .onward {
      display: none;
    }
    section {
      position: fixed;
      inset-block: 0;
      inset-inline-end: 0;
      z-index: 10;
      width: var(--panel);
      padding: var(--s5) 1.5rem;
      overflow-y: auto;
      border-inline-start: 1px solid var(--line);
      background: var(--paper);
    }
  }
</style>
