<!-- The shared code pad. It fills its parent. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Id } from '../../api/types.ts';
  import { announce } from '../../parts/announce.svelte.ts';
  import Notice from '../../parts/Notice.svelte';
  import type { Room } from '../../room/room.svelte.ts';
  import { canRun, preload } from '../runner/run.ts';
  import { padText, t } from '#messages';
  import type { Action } from '../../ui/ActionMenu.svelte';
  import Button from '../../ui/Button.svelte';
  import SidePanel from '../../ui/SidePanel.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { deletesMost, difference } from './changes.ts';
  import CodeReview from './CodeReview.svelte';
  import { languageName } from './languages.ts';
  import type { Code } from './protocol.ts';
  import QuestionPicker from './QuestionPicker.svelte';
  import { choices } from './questions.ts';
  import Results from './Results.svelte';
  import { SharedPad } from './shared.svelte.ts';
  import { SharedEditor } from './sharedEditor.ts';
  import { isUntouched } from './starter.ts';
  import Toolbar from './Toolbar.svelte';
  import UnsavedCode from './UnsavedCode.svelte';
  import { lookUp } from '../../lib/names.ts';
  import { outcomeLabel } from './outcomeLabel.ts';

  interface Props {
    room: Room;
    interviewId: Id;
    questionId: Id | null;
    readOnly: boolean;
    nameOf: (personId: Id) => string;
    practice?: boolean;
    /** When this turns true, untested code is run, because the grade depends on its tests. */
    isSubmitted?: boolean;
  }
  let {
    room,
    interviewId,
    questionId,
    readOnly,
    nameOf,
    practice = false,
    isSubmitted = false,
  }: Props = $props();

  /** The candidate's browser loads the starter code first, after saving what they last typed. */
  const INTERVIEWER_DELAY_MS = 1200;
  /** The pad waits for a pause, or the rest of a line would land in the next question's code. */
  const TYPING_PAUSE_MS = 2000;
  /** The starter code may change the language, and a runtime is a large download. */
  const PRELOAD_DELAY_MS = 2000;

  const shared = untrack(() => SharedPad.of(room, interviewId));
  const { tasks, runs } = shared;
  let link = $state.raw<SharedEditor>();
  let isTooLarge = $state(false);
  let showsHistory = $state(false);
  // The language that this member chose while the pad had typed code.
  let keptFor = $state('');
  let chosenLanguage = $state('');

  const isOver = $derived(room.view.state === 'finished' || room.view.state === 'cancelled');
  const isLocked = $derived(readOnly || isOver);
  const asks = $derived(room.view.asks);
  const language = $derived(shared.pad?.language ?? '');
  const padQuestion = $derived(shared.pad?.question_id ?? null);
  const task = $derived(tasks.get(padQuestion));
  const starter = $derived(task?.[language]?.starter);
  const dueQuestion = $derived(isLocked || shared.problem ? null : shared.due);
  const questions = $derived(shared.situation && !practice ? choices(shared.situation) : []);
  const isUsed = $derived(Boolean(shared.pad?.version));
  const actions = $derived.by(() => {
    const all: Action[] = [];
    if (starter && !isLocked) all.push({ label: padText.reset, run: reset });
    if (isUsed) all.push({ label: padText.history, run: () => (showsHistory = true) });
    return all;
  });

  function mount(host: HTMLElement): (() => void) | undefined {
    const { sync } = shared;
    if (!sync) return;
    const typed = (tooLarge: boolean) => {
      isTooLarge = tooLarge;
      shared.typedAt = performance.now();
    };
    const created = untrack(() => new SharedEditor(host, room, sync, { nameOf, run, typed }));
    shared.onReceived = (changes, author) => created.show(changes, author);
    link = created;
    return () => {
      shared.onReceived = null;
      created.destroy();
    };
  }

  function run(): void {
    if (!shared.sync || isLocked || !canRun(language)) return;
    void runs.start(shared.sync, task?.[language]?.tests);
  }

  function runIfUntested(): void {
    const isTested = runs.latest(padQuestion)?.version === shared.sync?.pad.version;
    if (task?.[language]?.tests && !(isTested && shared.state === 'saved')) run();
  }

  function chooseLanguage(chosen: string): void {
    chosenLanguage = chosen;
    keptFor = isUntouched(shared.sync?.doc.toString() ?? '', task) ? '' : chosen;
    shared.chooseLanguage(chosen);
  }

  function reset(): void {
    const [text, question] = [shared.sync?.doc.toString() ?? '', padQuestion];
    const before = { text, language };
    keptFor = '';
    shared.restore(question, { text: starter ?? '', language });
    toast.show(padText.wasReset, async () => shared.restore(question, before));
  }

  function restore(question: Id | null, code: Code): void {
    shared.restore(question, code);
    showsHistory = false;
  }

  function warnIfUnsaved(event: BeforeUnloadEvent): void {
    shared.sync?.flush();
    if (shared.state === 'retrying' || shared.state === 'refused') event.preventDefault();
  }

  $effect(() => {
    if (isSubmitted) untrack(runIfUntested);
  });
  $effect(() => link?.editor.configure(practice ? padText.ownEditor : padText.editor, !isLocked));
  $effect(() => void link?.editor.setLanguage(language));
  $effect(() => {
    shared.questionId = questionId;
    keptFor = '';
  });
  $effect(() => {
    if (shared.state === 'saved') chosenLanguage = '';
  });
  $effect(() => {
    const target = dueQuestion;
    if (!target) return;
    const pause = practice ? 0 : Math.max(0, shared.typedAt + TYPING_PAUSE_MS - performance.now());
    const delay = pause + (asks ? INTERVIEWER_DELAY_MS : 0);
    const timer = setTimeout(() => void shared.open(target, true), delay);
    return () => clearTimeout(timer);
  });
  let hasExplained = false;
  let padBefore = untrack(() => shared.pad);
  $effect(() => {
    const [before, now] = [padBefore, shared.pad];
    padBefore = now;
    if (practice || !before || !now || before.question_id === now.question_id) return;
    const isGone = deletesMost(difference(before.text, now.text), before.text.length);
    if (!isGone) return;
    if (hasExplained || isUntouched(before.text, tasks.get(before.question_id))) {
      return untrack(() => announce(padText.moved));
    }
    const isListed = questions.some((one) => one.question_id === before.question_id);
    hasExplained = isListed;
    untrack(() => toast.show(isListed ? padText.keptInList : padText.keptInMenu));
  });
  // Interviewers seldom run the code, so their browsers start a runtime only when they do.
  $effect(() => {
    if (isLocked || asks) return;
    const timer = setTimeout(preload, PRELOAD_DELAY_MS, language);
    return () => clearTimeout(timer);
  });
  $effect(() =>
    room.onFrame((frame) => {
      const last = room.view.runs.at(-1);
      if (frame.type !== 'event' || !room.fresh || last?.seq !== frame.seq) return;
      if (!last.by || last.by === room.view.me) return;
      const outcome = outcomeLabel({ status: last.status, tests: last.tests ?? undefined });
      announce(t.labelled({ label: padText.runBy({ name: nameOf(last.by) }), value: outcome }));
    }),
  );
</script>

<svelte:window onbeforeunload={warnIfUnsaved} />

<section class="pad" aria-label={padText.title}>
  {#if isUsed && questions.some((one) => one.question_id !== padQuestion)}
    <QuestionPicker
      {questions}
      shown={shared.chosen ?? padQuestion}
      current={questionId}
      disabled={isLocked}
      onchoose={(question) => void shared.open(question)}
    />
  {/if}
  {#if shared.pad}
    <Toolbar
      language={chosenLanguage || language}
      {task}
      saveState={shared.state}
      readOnly={isLocked}
      execution={runs.execution}
      {actions}
      onlanguage={chooseLanguage}
      onrun={run}
    />
  {/if}
  <div class="notices">
    <UnsavedCode {interviewId} {isOver} />
    {#if shared.problem}
      <Notice
        kind="bad"
        text={shared.pad ? padText.notLoaded({ reason: shared.problem }) : shared.problem}
      >
        <Button onclick={() => shared.load()}>{t.retry}</Button>
      </Notice>
    {:else if shared.state === 'refused'}
      <Notice kind="bad" text={lookUp(padText.refusals, shared.refusal) ?? padText.refused} />
    {:else if isTooLarge}
      <Notice kind="bad" text={padText.tooLarge} />
    {:else if tasks.problem}
      <Notice kind="warn" text={padText.noStarter({ reason: tasks.problem })}>
        <Button onclick={() => tasks.load()}>{t.retry}</Button>
      </Notice>
    {:else if starter && keptFor === language}
      <Notice text={padText.codeKept}>
        <span class="row">
          <Button onclick={reset}>
            {padText.useStarter({ language: languageName(language) })}
          </Button>
          <Button variant="quiet" onclick={() => (keptFor = '')}>{padText.dismiss}</Button>
        </span>
      </Notice>
    {:else if !shared.pad}
      <p class="soft" role="status">{t.loading}</p>
    {/if}
  </div>
  {#if shared.pad}
    <div class="editor">
      <div class="host" {@attach mount}></div>
      {#if !isLocked}<span class="hint soft" aria-hidden="true">{padText.leave}</span>{/if}
    </div>
    <Results
      {runs}
      questionId={padQuestion}
      {language}
      {task}
      isEdited={shared.isEditedSinceRun}
      readOnly={isLocked}
      {practice}
      {nameOf}
    />
  {/if}
</section>

<SidePanel bind:open={showsHistory} title={padText.history}>
  <CodeReview
    {interviewId}
    questions={room.view.questions.map(({ question_id, text }) => ({ id: question_id, text }))}
    {nameOf}
    embedded
    inPad={isLocked || !shared.pad ? undefined : { pad: shared.pad, isOnly: practice, restore }}
  />
</SidePanel>

<style>
  .pad {
    display: flex;
    flex-direction: column;
    width: 100%;
    min-width: 0;
    height: 100%;
    min-height: 8rem;
    container: pad / size;
    border-radius: var(--round-big);
    background: var(--card);
    color: var(--ink);
  }
  .notices:has(> :global(*)) {
    padding: var(--s2) 0.625rem 0;
  }
  .editor {
    position: relative;
    flex: 1 1 0;
    min-height: 4rem;
  }
  .host {
    position: absolute;
    inset: 0;
  }
  .hint {
    position: absolute;
    inset: auto var(--s4) var(--s1) auto;
    padding-inline: var(--s1);
    border-radius: var(--round);
    background: var(--card);
    font-size: 0.75rem;
    pointer-events: none;
    visibility: hidden;
  }
  @media (any-hover: hover) {
    /* The hint covers no code. */
    .editor:has(.hint) .host {
      inset-block-end: 1.375rem;
    }
    .editor:focus-within .hint {
      visibility: visible;
    }
  }
</style>
