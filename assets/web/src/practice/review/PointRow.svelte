<!-- One key point with its verdict. The owner can answer an unsure one, or claim a missed one. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { PointDecision, ReviewedPoint } from '../api/review.ts';
  import { reviewText as s, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Icon from './Icon.svelte';
  import type { PointState } from './points.ts';
  import { lookUp } from '../../lib/names.ts';

  interface Props {
    point: ReviewedPoint;
    number: number;
    shown: PointState;
    // The words that may make an unsure point. Empty until the check has found them.
    words: string;
    // Repeats the words even on a wide screen, where the underline is usually enough.
    quotes: boolean;
    isOwn: boolean;
    isQuoted: boolean;
    decide: ((decision: PointDecision) => Promise<void>) | null;
    onactive: (isActive: boolean) => void;
  }
  let { point, number, shown, words, quotes, isOwn, isQuoted, decide, onactive }: Props = $props();
  const uid = $props.id();
  const ICONS = {
    checking: 'waiting',
    confirmed: 'confirmed',
    unsure: 'unsure',
    too_general: 'general',
    not_heard: 'open',
    claimed: 'claimed',
    denied: 'open',
    contradicted: 'warning',
    open: 'open',
  } as const;
  const DECISIONS: Partial<Record<PointState, PointDecision>> = {
    not_heard: 'claim',
    open: 'claim',
    claimed: 'unclaim',
    denied: 'undeny',
  };

  let row = $state<HTMLElement>();
  let busy = $state(false);
  let asks = $derived(decide !== null && words !== '');
  let decision = $derived(decide && DECISIONS[shown]);
  let isInReply = $derived(shown === 'confirmed' && point.in_follow_up);
  let status = $derived(
    isInReply ? s.inReply : (isOwn && lookUp(s.ownStates, shown)) || s.states[shown],
  );
  // The icon, or the question below, already shows these.
  let isImplied = $derived(asks || shown === 'checking' || (shown === 'confirmed' && !isInReply));

  async function send(chosen: PointDecision): Promise<void> {
    if (busy) return;
    busy = true;
    await decide?.(chosen);
    busy = false;
    await tick();
    // The pressed button has been replaced.
    if (document.activeElement === document.body) row?.querySelector('button')?.focus();
  }
</script>

<li
  bind:this={row}
  data-point={shown}
  onpointerenter={() => onactive(true)}
  onpointerleave={() => onactive(false)}
  onfocusin={() => onactive(true)}
  onfocusout={() => onactive(false)}
>
  <Icon name={ICONS[shown]} />
  <p class:soft={shown === 'checking'}>
    {point.label}{#if isQuoted}<sup class={shown}>{number}</sup>{/if}
    {#if point.essential}<span class="badge">{s.essential}</span>{/if}
  </p>
  <div class="status small soft">
    <span class:hidden-text={isImplied}>{status}</span>
    {#if decision}
      {@const label = decision === 'claim' ? s.claim : s.undo}
      {#if status}<span class="no-print" aria-hidden="true">·</span>{/if}
      <button
        class="no-print"
        type="button"
        aria-label={t.labelled({ label, value: point.label })}
        aria-disabled={busy}
        onclick={() => decision && send(decision)}
      >
        {label}
      </button>
    {/if}
  </div>
  {#if asks}
    <div class="question" class:quotes role="group" aria-labelledby="{uid}-ask {uid}-words">
      <q id="{uid}-words">{words}</q>
      <span class="soft quoted" id="{uid}-ask">{s.askQuoted}</span>
      <span class="soft underlined">{s.askUnderlined}</span>
      <Button
        aria-label={t.labelled({ label: s.yes, value: point.label })}
        {busy}
        onclick={() => send('claim')}
      >
        {s.yes}
      </Button>
      <Button
        aria-label={t.labelled({ label: s.no, value: point.label })}
        {busy}
        onclick={() => send('deny')}
      >
        {s.no}
      </Button>
    </div>
  {/if}
</li>

<style>
  li {
    position: relative;
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    gap: 0 var(--s2);
    padding-block: calc((var(--target) - 1lh) / 2);
    font-size: 0.9375rem;
  }
  sup {
    padding-inline: 2px;
    color: var(--accent);
    font-size: 0.6875rem;
    font-weight: 650;
    line-height: 0;
  }
  .unsure {
    color: var(--info);
  }
  .badge {
    font-size: 0.75rem;
  }
  /* Wide enough for any verdict, so that its arrival does not wrap the label. */
  .status {
    display: flex;
    align-items: center;
    justify-content: flex-end;
    gap: 0.375rem;
    min-width: 4.5rem;
    height: 1.3rem;
    white-space: nowrap;
  }
  button {
    min-width: var(--target);
    height: var(--target);
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-weight: 580;
    cursor: pointer;
  }
  button:hover {
    text-decoration: underline;
  }
  button[aria-disabled='true'] {
    opacity: 0.62;
  }
  .question {
    display: flex;
    flex-wrap: wrap;
    grid-column: 2 / -1;
    align-items: center;
    gap: var(--s1) var(--s2);
    margin-block-start: var(--s1);
    font-size: var(--small);
  }
  .question span {
    flex: 1;
  }
  q {
    flex-basis: 100%;
    padding-inline-start: var(--s2);
    border-inline-start: 2px dashed var(--info);
  }
  .underlined {
    display: none;
  }
  @media (min-width: 64rem) {
    .question:not(.quotes) :is(q, .quoted) {
      display: none;
    }
    .question:not(.quotes) .underlined {
      display: block;
    }
  }
</style>
