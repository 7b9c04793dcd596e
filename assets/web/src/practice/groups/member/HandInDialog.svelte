<!-- Shows what coaches will get for each question, then hands it in. Mount it with `{#if}`. -->
<script lang="ts">
  import { ApiError, saying } from '../../../api/client.ts';
  import { dateTime } from '../../../formats.ts';
  import Modal from '../../../parts/Modal.svelte';
  import Notice from '../../../parts/Notice.svelte';
  import Button from '../../../ui/Button.svelte';
  import Disclosure from '../../../ui/Disclosure.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { coachNames } from '../coachNames.ts';
  import AnswerChoice from './AnswerChoice.svelte';
  import { memberApi, type OwnAnswer, type OwnAssignment, type OwnQuestion } from './api.ts';
  import { isPastDue } from './steps.ts';
  import { shownAnswers, unanswered } from './work.ts';
  import { handInText as s, memberText, t } from '#messages';

  interface Props {
    assignment: OwnAssignment;
    ondone: () => void;
    onclose: () => void;
  }
  let { assignment, ondone, onclose }: Props = $props();
  const resource = new Resource(() => memberApi.work(assignment.id));

  let busy = $state(false);
  let problem = $state('');
  // By position, the id of each answer that the member has picked.
  let picked = $state<Record<number, string>>({});
  let questions = $derived(resource.value?.questions ?? []);
  let answers = $derived(questions.map(chosenAnswer));
  let changes = $derived(
    answers.flatMap((one, position) => (one && one !== questions[position]?.handed_in ? one : [])),
  );

  function chosenAnswer(question: OwnQuestion, position: number): OwnAnswer | undefined {
    const all = [...shownAnswers(question), ...question.private];
    return all.find(({ answer_id }) => answer_id === picked[position]) ?? all[0];
  }

  function isKept(position: number): boolean {
    return !changes.some((one) => one === answers[position]);
  }

  // After a refusal, the dialog shows the answers as they are now.
  async function explain(error: unknown): Promise<string> {
    if (!(error instanceof ApiError) || ![400, 409, 422].includes(error.status))
      return saying(error);

    await resource.load();
    if (!resource.value?.assignment.open) return '';
    return error.status === 409 ? s.refused : s.stale;
  }

  async function handIn(): Promise<void> {
    const ids = changes.map(({ answer_id }) => answer_id);
    busy = true;
    problem = '';

    try {
      await memberApi.handIn(assignment.id, ids);
      ondone();
      onclose();
      toast.show(s.done);
    } catch (error) {
      problem = await explain(error);
    }
    busy = false;
  }
</script>

<Modal open wide title={s.title({ assignment: assignment.title })} {onclose}>
  <Loaded {resource}>
    {#snippet children(work)}
      {const { coaches, due_at, open, practice, rounds, status } = $derived(work.assignment)}
      {const count = $derived(status.complete || status.done ? 0 : unanswered(work).length)}
      {const isLate = $derived(status.answered < status.questions && isPastDue(work.assignment))}
      {const running = $derived(practice?.finished ? null : practice?.interview_id)}
      {const endsPractice = $derived(changes.some(({ interview_id }) => interview_id === running))}
      {const notRedone = $derived(status.redo_questions.filter(isKept).length)}
      {#if count > 0 || notRedone > 0 || isLate || endsPractice}
        <Notice kind="warn">
          <div class="stack tight">
            {#if notRedone > 0}<p>{s.notRedone({ count: notRedone })}</p>
            {:else if count > 0}<p>{s.unanswered({ count })}</p>{/if}
            {#if isLate}<p>{s.late({ when: dateTime(due_at) })}</p>{/if}
            {#if endsPractice}<p>{s.endsPractice}</p>{/if}
          </div>
        </Notice>
      {/if}
      <!-- Above the answers, so that a long list cannot hide it. -->
      <div class="terms">
        <Disclosure title={s.readers(coachNames(coaches))}>
          <p class="small soft">{s.included({ isAgain: rounds.length > 0 })}</p>
          <p class="small soft">{s.receipt}</p>
        </Disclosure>
      </div>
      <div>
        {#each questions as question, position (position)}
          <AnswerChoice
            {question}
            answer={answers[position]}
            isToRedo={status.redo_questions.includes(position)}
            onchoose={(id) => (picked[position] = id)}
          />
        {/each}
      </div>
      <div class="stack tight pinned">
        {#if problem}<Notice kind="bad" text={problem} />{/if}
        <div class="row">
          {#if open && changes.length > 0}
            <Button onclick={onclose}>{t.cancel}</Button>
            <Button variant="primary" {busy} onclick={handIn}>
              {s.action({ count: changes.length })}
            </Button>
          {:else}
            <p role="status">{open ? s.nothingNew : memberText.archived}</p>
            <Button onclick={onclose}>{t.cancel}</Button>
          {/if}
        </div>
      </div>
    {/snippet}
  </Loaded>
</Modal>

<style>
  /* An open preview is longer than the window. */
  .pinned {
    position: sticky;
    inset-block-end: 0;
    margin-block-end: calc(-1 * var(--s3));
    padding-block: var(--s3);
    border-block-start: 1px solid var(--line);
    background: var(--card);
  }
  :global(dialog):has(.pinned) {
    scroll-padding-block-end: 5rem;
  }
  .row {
    justify-content: flex-end;
  }
  .terms {
    margin-block: calc(-1 * var(--s2));
    overflow-wrap: anywhere;
  }
  .terms > :global(details) {
    border: 0;
  }
</style>
