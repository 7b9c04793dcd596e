<!-- The offer to the candidates of one round. Its defaults can be sent as they are. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { saying } from '../../api/client.ts';
  import type { Position } from '../../api/hiring.ts';
  import type { Id, Time } from '../../api/types.ts';
  import Notice from '../../parts/Notice.svelte';
  import PeoplePicker from '../positions/forms/PeoplePicker.svelte';
  import type { Colleague } from '../../positions/position.ts';
  import { wallOf } from '../../positions/zone.ts';
  import { list } from '../../formats.ts';
  import { optionsOf } from '../../ui/options.ts';
  import { emailText, formatText, linksText as s, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Checkbox from '../../ui/Checkbox.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import Select from '../../ui/Select.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { ownZone } from '../../visit/when.ts';
  import {
    bookingApi,
    type LinksBody,
    type Preview,
    type Recipient,
  } from '../../shared/booking/api.ts';
  import { Draft } from '../../lib/draft.svelte.ts';
  import DaysOffButton from '../availability/DaysOffButton.svelte';
  import { checkNote, noteBody } from '../mail/note.ts';
  import FormActions from '../positions/forms/FormActions.svelte';
  import OfferSummary from './OfferSummary.svelte';
  import PickedTimes from './PickedTimes.svelte';

  interface Props {
    position: Position;
    colleagues: readonly Colleague[];
    candidates: readonly Recipient[];
    onsend: (body: LinksBody) => Promise<void>;
    oncancel: () => void;
  }
  let { position, colleagues, candidates, onsend, oncancel }: Props = $props();
  const PREVIEW_DELAY_MS = 150;
  const NOTICES = [0, 4, 12, 24, 48].map((value) => ({
    value,
    label: s.noticeOption({ hours: value }),
  }));
  const inDays = (days: number): string =>
    wallOf(new Date(Date.now() + days * 86_400_000).toISOString(), ownZone()).date;

  let roundId = $state(untrack(() => candidates[0]?.round ?? ''));
  let round = $derived(position.rounds.find(({ id }) => id === roundId));
  const isColleague = (id: Id): boolean => colleagues.some((one) => one.id === id);
  let usual = $derived(round?.interviewers.filter(isColleague) ?? []);
  let interviewers = $derived(usual);
  let changing = $state(false);
  let attendance = $state<'panel' | 'pool'>('panel');
  let source = $state<'hours' | 'picked'>('hours');
  let from = $state(inDays(1));
  let until = $state(inDays(14));
  let times = $state<Time[]>([]);
  let place = $state('');
  let notice_hours = $state(12);
  let send_email = $state(true);
  let showsMore = $state(false);
  let restoredRound = '';
  let format = $derived(round?.format ?? 'video');
  const reader = untrack(() =>
    candidates.length === 1 ? candidates[0]?.id : `many.${candidates.at(-1)?.id}`,
  );
  const note = new Draft(`booking.${untrack(() => position.id)}.${reader}`);
  let noteError = $state<string>();
  let element = $state<HTMLElement>();

  let shown = $state.raw<{ preview: Preview; picked: number } | null>(null);
  let problem = $state('');
  let busy = $state(false);
  // Counts returns to this tab, in which an interviewer may have set their hours, and changes
  // of the days off.
  let visits = $state(0);

  let missing = $derived.by(() => {
    if (interviewers.length === 0) return s.needInterviewer;
    if (source === 'picked') return times.length === 0 ? s.needTime : '';
    return from && until ? '' : s.needDays;
  });
  let offer: LinksBody = $derived({
    candidates: candidates.map(({ id }) => id),
    round: roundId,
    interviewers: [...interviewers],
    pool: attendance === 'pool',
    ...(source === 'picked' ? { times: [...times] } : { from, until, notice_hours }),
  });
  let count = $derived(shown ? activeOf(shown.preview).length : candidates.length);
  let emails = $derived(send_email && shown?.preview.sends_email !== false);

  $effect(() => {
    void visits;
    const body = offer;
    problem = '';
    if (missing) return;
    let isCurrent = true;
    const timer = setTimeout(() => {
      bookingApi.preview(position.id, body).then(
        (preview) => isCurrent && show(preview),
        (error: unknown) => isCurrent && (problem = saying(error)),
      );
    }, PREVIEW_DELAY_MS);
    return (): void => {
      isCurrent = false;
      clearTimeout(timer);
    };
  });

  // Sending a link again must not turn an interview on site into a call, or change its panel.
  function restore(preview: Preview): void {
    const previous = preview.candidates[0]?.previous;
    const kinds = new Set(preview.candidates.map((one) => JSON.stringify(one.previous)));
    restoredRound = roundId;
    if (!previous || kinds.size > 1) return;
    if (interviewers === usual) interviewers = previous.interviewers.filter(isColleague);
    if (previous.pool) attendance = 'pool';
    place ||= previous.place ?? '';
    showsMore ||= place !== '';
  }

  function show(preview: Preview): void {
    shown = { preview, picked: offer.times?.length ?? 0 };
    if (restoredRound !== roundId) restore(preview);
  }

  function activeOf(preview: Preview): Id[] {
    return preview.candidates.filter((one) => one.is_active).map((one) => one.candidate);
  }

  function nameOf(person: Id): string {
    const candidate = candidates.find(({ id }) => id === person);
    return candidate?.name ?? colleagues.find(({ id }) => id === person)?.display_name ?? '';
  }

  async function send(): Promise<void> {
    problem = missing;
    noteError = emails ? checkNote(note.text) : undefined;
    if (noteError) return tick().then(() => element?.querySelector('textarea')?.focus());
    if (missing) return;
    busy = true;
    try {
      const knewOfNone = shown?.preview.slots === 0;
      const preview = await bookingApi.preview(position.id, offer);
      show(preview);
      // A link without times is useful only if hours are still to come, and the manager knows.
      if (preview.slots > 0 || (knewOfNone && preview.without_hours.length > 0)) {
        const details = {
          place: format === 'phone' ? '' : place,
          ...(emails && noteBody(note.text)),
        };
        await onsend({ ...offer, ...details, candidates: activeOf(preview), send_email });
        note.text = '';
      } else if (knewOfNone) problem = s.noSlots;
    } catch (error) {
      problem = saying(error);
    }
    busy = false;
  }
</script>

<svelte:document onvisibilitychange={() => !document.hidden && (visits += 1)} />

<div class="stack" bind:this={element}>
  {#each shown?.preview.candidates ?? [] as { candidate, times_request } (candidate)}
    {#if times_request}<Notice
        text={s.asked({ name: nameOf(candidate), note: times_request })}
      />{/if}
  {/each}
  {#if position.rounds.length > 1}
    <Select
      name="round"
      label={s.round}
      options={position.rounds.map((one) => ({
        value: one.id,
        label: s.roundOption({
          title: one.title,
          minutes: one.minutes,
          format: formatText.names[one.format ?? 'video'],
        }),
      }))}
      bind:value={roundId}
    />
  {/if}
  <div class="stack tight">
    {#if usual.length > 0}
      <div class="panel">
        <p><strong>{s.interviewers}</strong><br />{list(interviewers.map(nameOf))}</p>
        <Button
          variant="quiet"
          aria-label={s.changeInterviewers}
          aria-expanded={changing}
          onclick={() => (changing = !changing)}
        >
          {s.change}
        </Button>
      </div>
    {/if}
    {#if changing || usual.length === 0}
      <PeoplePicker
        name="interviewers"
        legend={usual.length > 0 ? s.changeInterviewers : s.interviewers}
        people={colleagues}
        invites={false}
        bind:chosen={interviewers}
      />
    {/if}
    {#if interviewers.length > 1}
      <Segmented label={s.attendance} options={optionsOf(s.attendances)} bind:value={attendance} />
    {/if}
  </div>
  <div class="row source">
    <Segmented showLabel label={s.source} options={optionsOf(s.sources)} bind:value={source} />
    {#if source === 'hours'}<DaysOffButton quiet onclose={() => (visits += 1)} />{/if}
  </div>
  {#if source === 'picked'}
    <PickedTimes bind:times firstDay={from} minutes={round?.minutes ?? 0} />
  {:else}
    <div class="days">
      <TextField name="from" type="date" label={s.from} bind:value={from} />
      <TextField name="until" type="date" label={s.until} bind:value={until} />
    </div>
  {/if}
  <div class="stack tight" aria-live="polite">
    {#if problem}
      <Notice kind="bad" text={problem} />
    {:else if shown && !missing}
      <OfferSummary {...shown} minutes={round?.minutes ?? 0} {nameOf} />
    {:else}
      <p class="soft">{missing || s.counting}</p>
    {/if}
  </div>
  {#if emails}
    <TextField
      name="note"
      label={emailText.note}
      rows={2}
      optional
      error={noteError}
      bind:value={() => note.text, (text) => ([note.text, noteError] = [text, undefined])}
    />
  {/if}
  <Disclosure title={s.more} bind:open={showsMore}>
    {#if format === 'on_site'}
      <TextField
        name="place"
        label={s.address}
        placeholder={round?.address ?? ''}
        bind:value={place}
      />
    {:else if format === 'video'}
      <TextField name="place" label={s.place} placeholder={s.placeDefault} bind:value={place} />
    {/if}
    {#if source === 'hours'}
      <Select name="notice_hours" label={s.notice} options={NOTICES} bind:value={notice_hours} />
    {/if}
    {#if shown?.preview.sends_email}<Checkbox label={s.byEmail} bind:checked={send_email} />{/if}
  </Disclosure>
  <FormActions>
    <Button onclick={oncancel}>{t.cancel}</Button>
    <Button variant="primary" busy={busy || count === 0} onclick={send}>
      {emails ? s.send({ n: count }) : s.create({ n: count })}
    </Button>
  </FormActions>
</div>

<style>
  .panel {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--s3);
  }
  strong {
    font-weight: 560;
  }
  .days {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(8rem, 1fr));
    gap: var(--s3);
  }
  .source {
    align-items: end;
    justify-content: space-between;
  }
</style>
