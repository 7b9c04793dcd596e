<!-- The decision on an interview: the form, or what was decided and the step that follows. -->
<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import { tabStore } from '../../lib/storage.ts';
  import { type Decision, type Decisions, hiring, type Outcome } from '../../api/hiring.ts';
  import { dateTime } from '../../formats.ts';
  import { announce } from '../../parts/announce.svelte.ts';
  import { Form, needed } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import Lazy from '../../ui/Lazy.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { queryParam } from '../../router.svelte.ts';
  import { session } from '../../session.svelte.ts';
  import { debrief as text, roundsText, roundText, t, accessText } from '#messages';
  import { refreshToday } from '../../shared/today/today.svelte.ts';
  import { stepUrl } from '../../shared/schedule/stepUrl.ts';
  import Button from '../../ui/Button.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import Select from '../../ui/Select.svelte';
  import TextField from '../../ui/TextField.svelte';
  import type { Debrief } from './load.ts';
  import { offers } from '../../shared/api/offers.ts';
  import { concerns } from '../../shared/api/applications.ts';

  const EMPTY_DRAFT = { outcome: '' as Outcome | '', reason: '', anyway: '' };
  const isBegun = (fields: object): boolean => Object.values(fields).some(Boolean);

  interface Props {
    debrief: Debrief;
    loaded: Decisions;
    // The competencies that no interviewer assessed.
    gaps: readonly string[];
    ondecided?: () => void;
    // What the reader has just chosen on a round's page. It is recorded unless it needs a reason.
    chosen?: Outcome | null;
  }
  let { debrief, loaded, gaps, ondecided, chosen = null }: Props = $props();
  const s = text.decision;
  const TONES = { advance: 'good', offer: 'good', hold: '', decline: 'bad' };
  const draftKey = untrack(() => `greenroom.decision.${session.me?.id}.${debrief.id}`);
  const form = new Form();

  // A reload or a look at another round loses nothing.
  const slot = tabStore.slot<typeof EMPTY_DRAFT>(draftKey);
  let draft = $state({ ...EMPTY_DRAFT, ...slot.read() });
  let isChanging = $state(untrack(() => isBegun(draft)));
  let isOvertaken = $state(false);
  let isEmailing = $state(false);
  let root = $state<HTMLElement>();
  let decisions = $derived(loaded);
  // The decisions that were shown when the form was opened.
  let seenCount = untrack(() => loaded.items.length);
  let latest = $derived(decisions.items.at(-1));
  let { position, candidates } = $derived(debrief);
  let isIncomplete = $derived(gaps.length > 0 || !decisions.may_decide);
  let options = $derived([
    { value: '' as const, label: s.choose },
    ...(['advance', 'offer', 'hold', 'decline'] as const)
      .filter((value) => debrief.canAdvance || value !== 'advance')
      .map((value) => ({ value, label: s.outcomes[value] })),
  ]);

  let needsReason = $derived(!decisions.without_reason.some((one) => one === draft.outcome));

  // Whether a candidate has an open offer. It is read again whenever the decision may change it.
  let hasOffer = $state(false);
  $effect(() => {
    const id = position?.id;
    if (!id || !draft.outcome) return;
    void Promise.allSettled(candidates.map((person) => offers.show({ id, person }))).then((all) => {
      hasOffer = all.some((one) => one.status === 'fulfilled' && one.value.state === 'open');
    });
  });
  let retractsOffer = $derived.by(() => {
    if (!hasOffer || draft.outcome === '' || draft.outcome === 'offer') return false;
    // Advancing from an earlier round leaves a later round's offer as it is.
    const own = debrief.rounds.findIndex(({ id }) => id === debrief.id);
    const isLater = debrief.rounds.slice(0, own).some(({ outcome }) => outcome === 'offer');
    return draft.outcome !== 'advance' || !isLater;
  });

  $effect(() => void slot.write(isBegun(draft) ? draft : null));
  onMount(async () => {
    if (!chosen) return;
    const isRecorded = latest?.outcome === chosen;
    await setChanging(!isRecorded);

    isEmailing = isRecorded && chosen === 'decline';
    if (isRecorded) return;
    draft.outcome = chosen;
    isOvertaken = latest !== undefined;
    root?.querySelector<HTMLElement>(`[name="${needsReason ? 'reason' : 'anyway'}"]`)?.focus();
  });

  // "Make an offer" in the pipeline leads here, to the decision that has advanced the candidate.
  onMount(async () => {
    const isAsked = queryParam('decide') === 'offer' && latest?.outcome !== 'offer';
    if (!isAsked || isBegun(draft) || !decisions.is_decider) return;
    await setChanging(true);
    draft.outcome = 'offer';
    root?.querySelector<HTMLElement>('[name="reason"]')?.focus();
  });

  async function setChanging(next: boolean): Promise<void> {
    isChanging = next;
    seenCount = decisions.items.length;
    isOvertaken = false;
    draft = { ...EMPTY_DRAFT };
    await tick();
    root?.querySelector<HTMLElement>(next ? 'select' : 'h2')?.focus();
  }
  async function record(): Promise<void> {
    const { outcome, reason, anyway } = draft;
    if (outcome === '') return;

    const body = { outcome, reason: reason.trim(), ...(isIncomplete && { anyway: anyway.trim() }) };
    try {
      const expected = {
        expected_decisions: seenCount,
        expected_active: outcome !== 'decline' && !debrief.ending,
      };
      decisions = await hiring.decide(debrief.id, { ...body, ...expected });
    } catch (error) {
      // The scorecards may have changed too, which decides whether a further reason is needed.
      decisions = await hiring.decisions(debrief.id);
      if (!concerns(error, 'expected_decisions')) throw error;

      isChanging = true;
      isOvertaken = true;
      seenCount = decisions.items.length;
      return;
    }

    announce(s.recorded);
    void refreshToday();
    ondecided?.();
    await setChanging(false);
  }
  function submit(event: SubmitEvent): void {
    const anyway = isIncomplete ? needed(draft.anyway) : undefined;
    const reason = needsReason ? needed(draft.reason) : undefined;
    const checks = { outcome: needed(draft.outcome), reason, anyway };
    void form.submit(event, checks, record);
  }
</script>

{#snippet decided({ outcome, reason, anyway, display_name, at }: Decision)}
  <div class="decided stack tight keep" data-outcome={outcome}>
    <p><span class="badge {TONES[outcome]}">{roundsText.outcomes[outcome]}</span></p>
    {#if reason}<p dir="auto">{reason}</p>{/if}
    {#if anyway}<p class="small">{s.although({ reason: anyway })}</p>{/if}
    <p class="small soft">{s.by({ name: display_name, when: dateTime(at) })}</p>
  </div>
{/snippet}

<section bind:this={root} class="stack" aria-labelledby="decision">
  <h2 id="decision" tabindex="-1">{s.title}</h2>
  {#if latest}
    {@render decided(latest)}
  {:else if !decisions.is_decider}
    <p class="soft">{s.none} {position ? accessText.onlyDeciders : ''}</p>
    {#if gaps.length > 0}<p class="soft">
        {text.gaps.nobody({ names: gaps })}
        {text.gaps.waits}
      </p>{/if}
  {/if}
  {#if decisions.is_decider && (!latest || isChanging)}
    <form class="stack no-print" novalidate onsubmit={submit}>
      {#if isOvertaken}<Notice kind="warn" text={roundsText.overtaken} />{/if}
      <FormTrouble {form} />
      <Select
        name="outcome"
        label={s.outcome}
        {options}
        error={form.errors['outcome']}
        bind:value={draft.outcome}
      />
      {#if retractsOffer}
        <Notice kind="warn" text={roundText.retracts({ count: 1, names: [debrief.name] })} />
      {/if}
      <TextField
        name="reason"
        label={s.reason}
        rows={4}
        optional={!needsReason}
        error={form.errors['reason']}
        bind:value={draft.reason}
      />
      {#if isIncomplete}
        <TextField
          name="anyway"
          label={gaps.length > 0 ? s.anyway({ names: gaps }) : roundsText.incomplete}
          rows={2}
          error={form.errors['anyway']}
          bind:value={draft.anyway}
        />
      {/if}
      <div class="stack tight">
        <Button variant="primary" submit busy={form.busy}>{s.record}</Button>
        {#if latest}<Button onclick={() => setChanging(false)}>{t.cancel}</Button>{/if}
      </div>
    </form>
  {:else if latest}
    {const goesOn = $derived(latest.outcome === 'advance' && debrief.rounds[0]?.id === debrief.id)}
    <div class="stack tight no-print">
      {#if goesOn && !debrief.canAdvance}
        <Button variant="primary" onclick={() => setChanging(true)}>{roundsText.final}</Button>
      {:else if position && goesOn}
        <Button variant="primary" href={stepUrl(position.id, candidates[0] ?? '')}>
          {roundsText.nextRound}
        </Button>
      {/if}
      {#if position && latest.outcome === 'offer'}
        {#each candidates as person (person + latest.at)}
          <Lazy load={() => import('../../shared/offer/OfferStatus.svelte')}>
            {#snippet children(OfferStatus)}
              <OfferStatus position={position.id} {person} />
            {/snippet}
          </Lazy>
        {/each}
      {:else if position}
        <Button
          variant={latest.outcome === 'advance' ? 'plain' : 'primary'}
          onclick={() => (isEmailing = true)}
        >
          {roundsText.email}
        </Button>
      {/if}
      {#if decisions.is_decider && (debrief.canAdvance || !goesOn)}
        <Button onclick={() => setChanging(true)}>{s.again}</Button>
      {/if}
    </div>
  {/if}
  {#if decisions.items.length > 1}
    <Disclosure title={roundsText.earlier}>
      {#each decisions.items.slice(0, -1).reverse() as one, index (index)}
        {@render decided(one)}
      {/each}
    </Disclosure>
  {/if}
</section>

{#if position && isEmailing}
  <Lazy quiet load={() => import('../../shared/mail/EmailDialog.svelte')}>
    {#snippet children(EmailDialog)}
      <EmailDialog
        position={position.id}
        people={candidates}
        onclose={() => (isEmailing = false)}
      />
    {/snippet}
  </Lazy>
{/if}

<style>
  h2 {
    outline: none;
  }
  .decided {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
