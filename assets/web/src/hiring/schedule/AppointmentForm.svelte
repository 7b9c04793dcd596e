<!-- Changes an appointment's time, place or panel. -->
<script lang="ts">
  import { type Snippet, untrack } from 'svelte';
  import type { Appointment } from '../../api/hiring.ts';
  import { http } from '../../lib/api/http.ts';
  import { Draft } from '../../lib/draft.svelte.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import { leadOf } from '../../positions/appointment.ts';
  import { appointmentText as s, formText, pickerText, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import StaleNotice from '../../ui/StaleNotice.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { noteBody } from '../mail/note.ts';
  import ChosenTime from './ChosenTime.svelte';
  import ClockFields from './ClockFields.svelte';
  import DetailFields from './DetailFields.svelte';
  import type { Moving } from './moving.svelte.ts';
  import { withoutWarnings } from './outcome.svelte.ts';
  import PanelList from './PanelList.svelte';
  import { confirmClashes } from './picker/check.ts';
  import PickerLayout from './picker/PickerLayout.svelte';
  import TimePicker from './picker/TimePicker.svelte';
  import { localTime } from './picker/week.ts';
  import PlaceField from './PlaceField.svelte';

  interface Props {
    moving: Moving;
    name: string;
    sendsMail: boolean;
    // Whether the fields behind "Change" are shown.
    isChanging: boolean;
    // The actions that leave this form.
    more: Snippet;
    // Called with the newest version, also if the save was stale.
    onresult: (appointment: Appointment, isSaved: boolean) => void;
    onclose: () => void;
  }
  let { moving, name, sendsMail, isChanging = $bindable(), more, ...on }: Props = $props();
  const { editor, busy } = untrack(() => moving);
  const { interview_id: id, format } = editor.stored;
  const form = new Form();
  const note = new Draft(`move.${id}`);
  let isTyping = $state(false);

  let declined = $derived(
    editor.stored.people.filter((one) => one.declined && !moving.hasNewStart),
  );
  let action = $derived.by(() => {
    if (form.busy) return formText.saving;
    if (moving.clashes.length > 0)
      return moving.hasNewStart ? s.change.moveAnyway : s.change.anyway;
    return moving.hasNewStart ? s.change.move : formText.save;
  });

  function pick(at: number): void {
    Object.assign(editor.values.start, localTime(at, moving.zone));
    [form.errors, form.problem] = [{}, null];
  }

  async function save(): Promise<void> {
    await confirmClashes(busy, [editor.values.start.date], () => moving.clashes);
    if (!moving.read.body) return;

    const isOverruled = moving.clashes.length > 0;
    const body = {
      ...moving.read.body,
      ...(moving.isMoved && noteBody(note.text)),
      time_zone: moving.timeZone,
      interviewers: editor.values.interviewers,
      lead: leadOf(editor.values),
      expected_active: true,
    };
    const isSaved = await editor.save((headers) =>
      http.put('/interviews/{id}/appointment', { path: { id }, headers, body }),
    );
    if (isSaved) note.text = '';
    on.onresult(isSaved && isOverruled ? withoutWarnings(editor.stored) : editor.stored, isSaved);
  }

  function submit(event: SubmitEvent): void {
    const { checks } = moving.read;
    isTyping ||= Boolean(checks['starts_at'] ?? checks['time']);
    isChanging ||= Boolean(checks['minutes'] ?? checks['time_zone'] ?? checks['place']);

    const interviewers = editor.values.interviewers[0] ? undefined : s.fields.needInterviewer;
    void form.submit(event, { ...checks, interviewers }, save);
  }
</script>

<form class="stack" novalidate onsubmit={submit}>
  <StaleNotice changes={editor.changes} />
  {#if isChanging}
    <DetailFields>
      <PlaceField {form} {format} bind:value={editor.values.place} />
      <ClockFields
        {form}
        bind:minutes={editor.values.minutes}
        bind:zone={() => editor.values.start.zone, (typed) => moving.setZone(typed)}
      />
    </DetailFields>
  {/if}
  <PickerLayout {form} clashes={moving.clashes}>
    {#snippet subject()}
      <h3>{moving.hasNewStart ? pickerText.newTime : pickerText.before}</h3>
      <div class="time">
        {#if name}<p class="name">{name}</p>{/if}
        <ChosenTime
          read={moving.read}
          theirs={busy.person(moving.needs.candidate?.id ?? '')?.time_zone}
          {form}
          bind:date={editor.values.start.date}
          bind:time={editor.values.start.time}
          bind:isTyping
        />
      </div>
      {#if moving.isMoved}
        <TextField
          name="note"
          label={s.change.note}
          rows={2}
          optional
          error={form.errors['note']}
          bind:value={note.text}
        />
      {/if}
    {/snippet}
    <TimePicker
      {busy}
      needs={moving.needs}
      zone={moving.zone}
      minutes={moving.minutes}
      placed={moving.blocks(name)}
      shown={moving.span && moving.span.from > Date.now() ? moving.span.from : undefined}
      onpick={pick}
    />
    {#snippet panel()}
      <PanelList
        people={moving.colleagues}
        declined={declined.map(({ person_id }) => person_id)}
        {busy}
        {form}
        bind:interviewers={editor.values.interviewers}
        bind:lead={editor.values.lead}
      />
      {@render more()}
    {/snippet}
    {#snippet summary()}
      {#if sendsMail && moving.isMoved}
        {s.change.emailsAll}
      {:else if sendsMail && editor.isChanged('interviewers')}
        {s.change.emailsPanel}
      {:else if !editor.isDirty}{s.change.howTo}{/if}
    {/snippet}
    {#snippet buttons()}
      <Button onclick={on.onclose}>{t.close}</Button>
      <Button variant="primary" submit busy={form.busy}>{action}</Button>
    {/snippet}
  </PickerLayout>
</form>

<style>
  .time {
    margin-block-end: var(--s2);
    padding: 0.375rem 0.625rem;
    border-radius: var(--round);
    background: var(--accent-soft);
  }
  .name {
    font-weight: 580;
    overflow-wrap: anywhere;
  }
</style>
