<!-- The area under the editor: the last run's output, the example tests and the solution. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Id } from '../../api/types.ts';
  import Notice from '../../parts/Notice.svelte';
  import InputField from '../runner/InputField.svelte';
  import { canRun } from '../runner/run.ts';
  import { padText, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import CodeView from './CodeView.svelte';
  import { languageName } from './languages.ts';
  import Outcome from './Outcome.svelte';
  import Progress from './Progress.svelte';
  import type { Task } from './protocol.ts';
  import RunOutput from './RunOutput.svelte';
  import type { PadRuns } from './runs.svelte.ts';

  interface Props {
    runs: PadRuns;
    questionId: Id | null;
    language: string;
    task: Task | undefined;
    /** Whether the code has changed since the run. */
    isEdited: boolean;
    readOnly: boolean;
    practice: boolean;
    nameOf: (person: Id) => string;
  }
  let { runs, questionId, language, task, isEdited, readOnly, practice, nameOf }: Props = $props();

  type Tab = 'output' | 'input' | 'tests' | 'solution';
  let chosen = $state<Tab>('output');
  const execution = $derived(runs.execution);
  const run = $derived(runs.latest(questionId));
  const tests = $derived(task?.[language]?.tests);
  // A solution in another language still shows the approach.
  const solutionLanguage = $derived(
    [language, 'python', ...Object.keys(task ?? {})].find((one) => task?.[one]?.solution),
  );
  const tabs = $derived<Tab[]>([
    'output',
    ...(runs.takesInput && !readOnly ? (['input'] as const) : []),
    ...(tests ? (['tests'] as const) : []),
    ...(solutionLanguage ? (['solution'] as const) : []),
  ]);
  const tab = $derived(tabs.includes(chosen) ? chosen : 'output');
  const isBusy = $derived(execution.phase !== null || execution.interruption !== null);
  const isOwn = $derived(run?.by === runs.me);
  const shownRun = $derived(`${questionId} ${run?.by} ${run?.version} ${run?.duration_ms}`);

  $effect(() => {
    if (execution.phase) chosen = 'output';
  });
  // The next question's solution is never shown unasked.
  $effect(() => {
    void questionId;
    chosen = 'output';
  });
  $effect(() => {
    void shownRun;
    untrack(() => (execution.interruption = null));
  });
</script>

{#if canRun(language) || run || tabs.length > 1}
  <section aria-label={padText.results}>
    <header>
      {#if tabs.length > 1}
        {#each tabs as one (one)}
          <button type="button" aria-pressed={one === tab} onclick={() => (chosen = one)}>
            {padText[one]}
          </button>
        {/each}
      {:else}
        <span class="eyebrow">{padText.output}</span>
      {/if}
      <span class="about small soft">
        {#if tab === 'solution'}
          {#if !practice}{padText.solutionPrivate}{/if}
        {:else if run && !isBusy}
          {#if !practice && run.by}{isOwn
              ? padText.runByYou
              : padText.runBy({ name: nameOf(run.by) })}{/if}
          {#if run.status !== 'ok' || run.tests}<Outcome {run} isEarlier={isEdited} />{/if}
        {/if}
      </span>
    </header>
    {#if tab === 'tests' && tests}
      <div class="body code"><CodeView bare code={tests} {language} label={padText.tests} /></div>
    {:else if tab === 'input'}
      <div class="body"><InputField bind:value={runs.input} /></div>
    {:else if tab === 'solution' && solutionLanguage}
      <div class="body code">
        <CodeView
          bare
          code={task?.[solutionLanguage]?.solution ?? ''}
          language={solutionLanguage}
          label={padText.solutionIn({ language: languageName(solutionLanguage) })}
        />
      </div>
    {:else}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
      <div class="body" role="group" aria-label={padText.output} tabindex="0">
        {#if isBusy}
          <Progress {execution} {language} />
        {:else if run}
          {#if runs.unshared && isOwn}
            <Notice kind="warn" text={runs.unshared}>
              <Button onclick={() => runs.share()}>{t.retry}</Button>
            </Notice>
          {/if}
          <RunOutput {run} />
        {:else}
          <p class="soft">{readOnly || !canRun(language) ? padText.noRuns : padText.notRun}</p>
        {/if}
      </div>
    {/if}
  </section>
{/if}

<style>
  section {
    display: flex;
    flex: none;
    flex-direction: column;
    min-height: min(8rem, 30%);
    max-height: 42%;
    border-block-start: 1px solid var(--line);
  }
  header {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s4);
    min-height: 2.25rem;
    padding-inline: var(--s4);
  }
  button {
    min-height: var(--target);
    padding: 0;
    border: 0;
    background: none;
    color: var(--ink-soft);
    font-size: var(--small);
    font-weight: 560;
    cursor: pointer;
  }
  button:hover,
  button[aria-pressed='true'] {
    color: var(--ink);
  }
  button[aria-pressed='true'] {
    text-decoration: underline 2px var(--accent);
    text-underline-offset: 0.45rem;
  }
  .about {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s2);
    min-width: 0;
    margin-inline-start: auto;
  }
  .body {
    flex: 1 1 auto;
    padding: var(--s1) var(--s4) var(--s3);
    overflow: auto;
    outline-offset: -2px;
  }
  /* Above an open side panel on a phone there is room for the code and one line about its run. */
  @container pad (max-height: 14rem) and (max-width: 30rem) {
    section {
      min-height: 0;
    }
    button,
    .body {
      display: none;
    }
  }
  .code {
    padding: 0 var(--s1) var(--s2);
  }
</style>
