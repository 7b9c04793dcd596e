<!-- Asks whether an interview took place, and shows what follows from the answer. -->
<script lang="ts">
  import { tick } from 'svelte';
  import Notice from '../../parts/Notice.svelte';
  import { session } from '../../session.svelte.ts';
  import { heldText as s, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Confirm from '../../ui/Confirm.svelte';
  import { nearTime } from '../rounds/times.ts';
  import type { Attendance, Interviewer } from './attendance.svelte.ts';
  import { stepUrl } from './stepUrl.ts';

  interface Props {
    attendance: Attendance;
    // Without it, a link leads to the dialog.
    onreschedule?: (() => void) | undefined;
    // The page has the number to call, and its own button for a missed call or visit.
    isRoundPage?: boolean;
  }
  let { attendance, onreschedule, isRoundPage = false }: Props = $props();
  let root = $state<HTMLElement>();
  // The change that would reset the room, while it waits for a confirmation.
  let reset = $state.raw<{ label: string; run: () => Promise<void> } | null>(null);

  let { value, busy } = $derived(attendance);
  let isCall = $derived(value?.format === 'phone');
  let missedLabel = $derived(isCall ? s.noAnswer : s.noShow);
  let interviewers = $derived(value?.interviewers ?? []);
  let absent = $derived(interviewers.filter((one) => one.absent));
  let isAsked = $derived(value?.state === 'unconfirmed' && value.may_miss);
  let own = $derived(interviewers.find((one) => isOwn(one) && !one.absent));
  // Until it is known to have taken place, an interviewer is listed only if they declined.
  let awaited = $derived(
    interviewers.filter(
      (one) =>
        !one.absent && (value?.state === 'held' || one.declined) && !(isAsked && one === own),
    ),
  );
  let offersMissed = $derived(
    !isRoundPage && value?.may_miss && ['due', 'running'].includes(value.state),
  );
  let hasButtons = $derived(awaited.length > 0 || offersMissed || value?.may_undo_held);
  let hasNotice = $derived(value?.state === 'unconfirmed' || value?.state === 'missed');

  function isOwn({ person_id }: Interviewer): boolean {
    return person_id === session.me?.id;
  }
  // A change removes the button that made it.
  async function act(change: Promise<void>): Promise<void> {
    await change;
    await tick();
    if (document.activeElement === document.body) root?.focus({ preventScroll: true });
  }
  function miss(): void {
    const run = (): Promise<void> => attendance.setMissed(true);
    if (value?.state === 'running') reset = { label: missedLabel, run };
    else void act(run());
  }
  function reopen(): void {
    reset = { label: s.notHeld, run: () => attendance.reopen() };
  }
  function closeReset(): void {
    reset = null;
    void act(Promise.resolve());
  }
</script>

{#snippet missed(variant: 'plain' | 'quiet')}
  <Button {variant} {busy} onclick={miss}>{missedLabel}</Button>
{/snippet}

{#snippet reschedule(variant: 'plain' | 'primary')}
  {#if onreschedule}
    <Button {variant} onclick={onreschedule}>{s.reschedule}</Button>
  {:else if value?.application}
    {const { position_id, person_id } = $derived(value.application)}
    <Button {variant} href={stepUrl(position_id, person_id, attendance.id)}>{s.reschedule}</Button>
  {/if}
{/snippet}

{#if attendance.problem && !value}
  <Notice kind="warn" text={attendance.problem}>
    <Button onclick={() => attendance.load()}>{t.retry}</Button>
  </Notice>
{:else if value && (hasNotice || hasButtons || absent.length > 0)}
  <div bind:this={root} class="stack tight no-print" tabindex="-1" data-attendance={value.state}>
    {#if isAsked}
      <Notice kind="warn" text={s.question}>
        <div class="row">
          <Button {busy} onclick={() => act(attendance.hold())}>{s.yes}</Button>
          {#if !isRoundPage}{@render missed('plain')}{/if}
          {#if own}
            {const self = $derived(own)}
            <Button {busy} onclick={() => act(attendance.setAbsent(self, true))}>
              {s.markSelf}
            </Button>
          {/if}
          {@render reschedule('plain')}
        </div>
      </Notice>
    {:else if value.state === 'unconfirmed'}
      <div><Button {busy} onclick={() => act(attendance.hold())}>{s.mark}</Button></div>
    {:else if value.missed_at}
      {const when = $derived(nearTime(value.missed_at))}
      <Notice kind="warn" text={isCall ? s.noAnswerAt({ when }) : s.noShowAt({ when })}>
        <div class="row">
          {#if isCall && !isRoundPage}
            <Button variant="primary" href="/rooms/{attendance.id}">{s.tryAgain}</Button>
          {/if}
          {@render reschedule(isCall || isRoundPage ? 'plain' : 'primary')}
          <Button variant="quiet" {busy} onclick={() => act(attendance.setMissed(false))}>
            {s.undo}
          </Button>
        </div>
      </Notice>
    {/if}

    {#each absent as one (one.person_id)}
      {const text = $derived(isOwn(one) ? s.youAbsent : s.absent({ name: one.display_name }))}
      <p class="row small rare">
        {text}
        {#if one.may_change}
          <Button
            variant="quiet"
            aria-label={t.labelled({ label: s.undo, value: text })}
            {busy}
            onclick={() => act(attendance.setAbsent(one, false))}
          >
            {s.undo}
          </Button>
        {/if}
      </p>
    {/each}

    {#if hasButtons}
      <div class="row small rare">
        {#if offersMissed}{@render missed('plain')}{/if}
        {#each awaited as one (one.person_id)}
          {const name = $derived(one.display_name)}
          <Button {busy} onclick={() => act(attendance.setAbsent(one, true))}>
            {isOwn(one)
              ? s.markSelf
              : one.declined
                ? s.markDeclined({ name })
                : s.markAbsent({ name })}
          </Button>
        {/each}
        {#if value.may_undo_held}
          <Button {busy} onclick={reopen}>{s.notHeld}</Button>
        {/if}
      </div>
    {/if}
  </div>
{/if}

{#if reset}
  <Confirm
    danger
    title={s.resetTitle}
    text={s.resetAbout}
    action={reset.label}
    run={reset.run}
    onclose={closeReset}
  />
{/if}

<style>
  .stack:focus {
    outline: none;
  }
  .row {
    gap: var(--s2);
  }
  .row > :global(.button) {
    max-width: 100%;
    white-space: normal;
  }
  /* Corrections must not compete with the page's next step. */
  .rare {
    gap: 0 var(--s4);
  }
  .rare > :global(.button) {
    padding-inline: 0;
    border-color: transparent;
    background: none;
    box-shadow: none;
    color: var(--ink-soft);
    font-size: inherit;
    font-weight: 400;
    text-align: start;
    text-decoration: underline;
  }
</style>
