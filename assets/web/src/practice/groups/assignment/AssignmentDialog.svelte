<!-- Sets an assignment, or edits `assignment`. The form stays on this device until it is saved. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { ownDrafts } from '../../../lib/draft.svelte.ts';
  import { Form, needed } from '../../../parts/form.svelte.ts';
  import { typedQuestions } from '../../start/typedQuestions.ts';
  import Disclosure from '../../../ui/Disclosure.svelte';
  import FormDialog from '../../../ui/FormDialog.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import TextField from '../../../ui/TextField.svelte';
  import { type Assignment, groupsApi } from '../api.ts';
  import { assignmentText as s, startText } from '#messages';
  import AdQuestions from './AdQuestions.svelte';
  import LibraryQuestions from './LibraryQuestions.svelte';
  import { dayOf, endOf, isAhead } from './dueDate.ts';
  import { optionsOf } from '../../../ui/options.ts';

  interface Props {
    groupId: string;
    assignment?: Assignment;
    onsaved: (saved: Assignment) => unknown;
    onclose: () => void;
  }
  let { groupId, assignment, onsaved, onclose }: Props = $props();
  const QUESTIONS_MAX = 20;
  const uid = $props.id();
  const form = new Form();
  const before = untrack(() => assignment);
  const initial = {
    title: before?.title ?? '',
    note: before?.note ?? '',
    day: dayOf(before?.due_at),
    style: before?.style ?? 'coached',
    lines: '',
    ad: '',
    usedAd: '',
  };
  const base = JSON.stringify(initial);
  const slot = ownDrafts('assignment').slot<{ base: string; fields: typeof initial }>(
    before?.id ?? untrack(() => groupId),
  );
  const kept = slot.read();
  // A draft from before another coach's change would undo that change.
  let fields = $state(kept?.base === base ? kept.fields : { ...initial });
  let questions = $derived(before?.questions ?? typedQuestions(fields.lines));
  let checks = $derived({
    title: needed(fields.title),
    questions:
      questions.length > 0 && questions.length <= QUESTIONS_MAX
        ? undefined
        : s.questionCount({ most: QUESTIONS_MAX }),
    due_at: !fields.day || fields.day === initial.day || isAhead(fields.day) ? undefined : s.badDue,
  });

  $effect(() => void slot.write(JSON.stringify(fields) === base ? null : { base, fields }));

  async function run(): Promise<void> {
    const { title, note, day, style, usedAd } = fields;
    // An unchanged day keeps its time, which a coach in another zone may have set.
    const body = {
      title,
      note,
      due_at: before && day === initial.day ? before.due_at : endOf(day),
    };
    const saved = before
      ? await groupsApi.changeAssignment(before.id, body)
      : await groupsApi.assign(groupId, { ...body, questions, style, ad: usedAd || null });
    slot.write(null);
    await onsaved(saved);
    onclose();
  }
</script>

<FormDialog
  wide
  title={before ? s.edit : s.add}
  action={before ? s.save : s.create}
  {form}
  {checks}
  {run}
  {onclose}
>
  <TextField
    name="title"
    autocomplete="off"
    label={s.title}
    error={form.errors['title']}
    bind:value={fields.title}
  />
  <div class="stack tight">
    {#if before}
      <ul class="bullets">
        {#each questions as question (question)}<li>{question}</li>{/each}
      </ul>
      <p class="small soft">{s.fixed}</p>
    {:else}
      <TextField
        name="questions"
        rows={5}
        label={s.questions}
        about={s.questionsAbout}
        error={form.errors['questions']}
        bind:value={fields.lines}
      />
      <div>
        <Disclosure title={s.fromLibrary}>
          <LibraryQuestions bind:lines={fields.lines} />
        </Disclosure>
        <Disclosure title={s.fromAd}>
          <AdQuestions
            {groupId}
            bind:ad={fields.ad}
            bind:lines={fields.lines}
            onfound={(ad) => (fields.usedAd = ad)}
          />
        </Disclosure>
      </div>
      <div class="row">
        <Segmented
          label={s.style}
          options={optionsOf(startText.styles)}
          describedBy={uid}
          bind:value={fields.style}
        />
        <p class="small soft" id={uid}>{s.styleAbout[fields.style]}</p>
      </div>
    {/if}
  </div>
  <TextField
    optional
    name="note"
    rows={2}
    label={s.note}
    error={form.errors['note']}
    bind:value={fields.note}
  />
  <TextField
    optional
    name="due_at"
    type="date"
    label={s.dueDate}
    about={s.dueAbout}
    error={form.errors['due_at']}
    bind:value={fields.day}
  />
</FormDialog>
