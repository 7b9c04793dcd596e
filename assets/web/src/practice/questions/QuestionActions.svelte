<!-- What can be done with the open question. -->
<script lang="ts">
  import Code from '@lucide/svelte/icons/code';
  import Mic from '@lucide/svelte/icons/mic';
  import { onMount } from 'svelte';
  import { saying } from '../../api/client.ts';
  import { register } from '../../commands.svelte.ts';
  import Notice from '../../parts/Notice.svelte';
  import ActionMenu, { type Action } from '../../ui/ActionMenu.svelte';
  import Button from '../../ui/Button.svelte';
  import Confirm from '../../ui/Confirm.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { jobAds } from '../api/jobAds.ts';
  import {
    type NewPractice,
    type Preparation,
    type QuestionAttempt,
    type QuestionDetail,
    practiceOf,
    questionsApi,
  } from '../api/questions.ts';
  import type { PracticeStyle } from '../api/start.ts';
  import { Starter } from '../start/starter.svelte.ts';
  import { questionsText as s, storiesText } from '#messages';
  import type { Address } from './address.svelte.ts';
  import EditQuestion from './EditQuestion.svelte';
  import { startFrom } from './begin.ts';

  interface Props {
    question: QuestionDetail;
    job: Preparation['job'];
    address: Address;
    onchanged: () => void;
    ondeleted: () => void;
  }
  let { question, job, address, onchanged, ondeleted }: Props = $props();
  const starter = new Starter();
  let dialog = $state<'edit' | 'delete' | null>(null);
  let { best, harder } = $derived(question);
  let label = $derived(question.recall ? storiesText.tell : best ? s.answerAgain : s.answer);

  let actions = $derived.by(() => {
    const all: Action[] = [{ label: s.asMock, run: () => answer('mock') }];
    if (job) {
      all.push({
        label: question.in_job ? s.removeFromJob : s.addToJob,
        run: () => void toggleInJob(job).catch((error) => toast.fail(saying(error))),
      });
    }
    if (question.own) {
      all.push(
        { label: s.edit, divided: true, run: () => (dialog = 'edit') },
        { label: s.delete, danger: true, run: () => (dialog = 'delete') },
      );
    }
    return all;
  });

  onMount(() =>
    register([
      { id: 'answer-question', label: s.answer, keys: ['a'], run: () => answer('coached') },
    ]),
  );

  function start(key: string, practice: NewPractice): void {
    void starter.start(key, () => startFrom(address.with({}), practice));
  }

  function answer(style: PracticeStyle): void {
    start('answer', { ...practiceOf([question], job?.id), style });
  }

  function answerHarder({ interview_id, answer: { answer_id } }: QuestionAttempt): void {
    const retry = { interview_id, answer_id, harder: true };
    start('harder', { style: 'coached', retry, job_id: job?.id ?? null });
  }

  async function toggleInJob({ id: jobId, title }: { id: string; title: string }): Promise<void> {
    const { id, in_job } = question;
    const listed = in_job ? (await jobAds.questions(jobId)).items : [];
    const position = listed.findIndex((one) => one.id === id);
    const changed = onchanged;
    async function undo(): Promise<void> {
      if (position < 0) await questionsApi.setInJob(jobId, id, in_job);
      else await jobAds.place(jobId, id, { position });
      changed();
    }

    await questionsApi.setInJob(jobId, id, !in_job);
    changed();
    toast.show(in_job ? s.removedFromJob({ job: title }) : s.addedToJob({ job: title }), undo);
  }

  function edited(id: string): void {
    dialog = null;
    address.replace({ question: id });
    onchanged();
  }

  async function remove(): Promise<void> {
    await questionsApi.remove(question.id);
    toast.show(s.deleted);
    onchanged();
    ondeleted();
  }
</script>

<div class="row">
  <Button busy={starter.pending === 'answer'} onclick={() => answer('coached')}>
    {#if question.is_code}<Code />{:else}<Mic />{/if}{label}
  </Button>
  {#if best && harder}
    <Button title={harder} busy={starter.pending === 'harder'} onclick={() => answerHarder(best)}>
      {s.harder}
    </Button>
  {/if}
  <ActionMenu name={s.actions} {actions} />
</div>
{#if starter.problem}<Notice kind="bad" text={starter.problem} />{/if}
{#if dialog === 'edit'}
  <EditQuestion {question} onsaved={edited} onclose={() => (dialog = null)} />
{:else if dialog === 'delete'}
  <Confirm
    danger
    title={s.delete}
    text={s.deleteAbout({ question: question.text, attempts: question.attempts })}
    action={s.delete}
    run={remove}
    onclose={() => (dialog = null)}
  />
{/if}

<style>
  .row {
    position: relative;
    gap: var(--s2);
  }
  /* The menu opens under the row, because the panel would cut it off beside a single button. */
  .row :global(div.menu) {
    position: static;
  }
  .row :global(.menu .panel) {
    inset-inline: 5rem auto;
    max-width: calc(100% - 5rem);
  }
  /* Without the list beside it, answering is the screen's main action. */
  @media (max-width: 69.99rem) {
    .row > :global(.button:first-child) {
      border-color: transparent;
      background: var(--accent);
      color: var(--on-accent);
    }
  }
</style>
