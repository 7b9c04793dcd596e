<!-- One question's final code, a replay of how it was written, and its runs. -->
<script lang="ts">
  import History from '@lucide/svelte/icons/history';
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import Square from '@lucide/svelte/icons/square';
  import { saying } from '../../api/client.ts';
  import type { Id } from '../../api/types.ts';
  import { clock } from '../../formats.ts';
  import Notice from '../../parts/Notice.svelte';
  import type { CodeRun } from '../../room/fold.ts';
  import { canRun, type RunResult } from '../runner/run.ts';
  import { padText } from '#messages';
  import Button from '../../ui/Button.svelte';
  import CodeView from './CodeView.svelte';
  import { Execution } from './execution.svelte.ts';
  import { languageName } from './languages.ts';
  import OtherVersions from './OtherVersions.svelte';
  import Outcome from './Outcome.svelte';
  import Progress from './Progress.svelte';
  import type { Code, Edit, QuestionCode, Task } from './protocol.ts';
  import { elapsed, stepAt, stepsOf, type Step } from './replay.ts';
  import RunOutput from './RunOutput.svelte';

  interface Props {
    solution: QuestionCode;
    title: string;
    hasHeading?: boolean;
    runs: readonly CodeRun[];
    task: Task | undefined;
    readEdits: () => Promise<Edit[]>;
    nameOf: (personId: Id) => string;
    /** What the pad shows for this question, which needs no restoring. */
    padCode?: string | undefined;
    onrestore?: ((code: Code) => void) | undefined;
  }
  let {
    solution,
    title,
    hasHeading = true,
    runs,
    task,
    readEdits,
    nameOf,
    padCode,
    onrestore,
  }: Props = $props();

  /** An edit holds up to half a second of typing, so this plays at four times the speed. */
  const STEP_MS = 125;
  const text = padText.review;

  const execution = new Execution();
  let ownRun = $state.raw<{ code: string; result: RunResult | null } | null>(null);
  // Empty unless the replay is open.
  let steps = $state.raw<Step[]>([]);
  let position = $state(0);
  let isPlaying = $state(false);
  let isLoading = $state(false);
  let problem = $state('');
  let root = $state<HTMLElement>();

  const step = $derived(steps[position]);
  const code = $derived(step?.doc.toString() ?? solution.text);
  const language = $derived(step?.language ?? solution.language);
  const result = $derived(ownRun?.code === code ? ownRun.result : null);
  const stepLabel = $derived(
    step ? text.step({ time: elapsed(steps, step), name: nameOf(step.by) }) : '',
  );
  const isFinal = (one: CodeRun): boolean => solution.run_seqs.includes(one.seq);
  const finalRun = $derived(runs.findLast(isFinal));
  const runLabel = $derived(finalRun ? padText.runAgain : padText.run);
  // The replay keeps one height, so that its controls stay under the pointer.
  const lines = $derived(steps.reduce((most, one) => Math.max(most, one.doc.lines), 0));

  async function replay(version?: number): Promise<void> {
    isLoading = true;
    try {
      steps = stepsOf(await readEdits(), solution.question_id);
      position = stepAt(steps, version ?? 0);
      isPlaying = version === undefined;
      problem = '';
      root?.scrollIntoView({ block: 'nearest' });
    } catch (error) {
      problem = saying(error);
    }
    isLoading = false;
  }

  function closeReplay(): void {
    steps = [];
    isPlaying = false;
  }

  function togglePlaying(): void {
    if (position === steps.length - 1) position = 0;
    isPlaying = !isPlaying;
  }

  async function run(): Promise<void> {
    if (execution.phase) return execution.stop();
    const job = { language, code, tests: task?.[language]?.tests };
    ownRun = null;
    ownRun = { code: job.code, result: await execution.start(job) };
  }

  $effect(() => {
    if (!isPlaying) return;
    const timer = setInterval(() => {
      if (position < steps.length - 1) position += 1;
      else isPlaying = false;
    }, STEP_MS);
    return () => clearInterval(timer);
  });
  $effect(() => () => execution.stop());
</script>

<article class="stack tight">
  {#if hasHeading}<h3>{title}</h3>{/if}
  <div class="stack tight" bind:this={root}>
    <div class="row">
      <span class="soft language">{languageName(language)}</span>
      <Button variant="quiet" busy={isLoading} onclick={() => (step ? closeReplay() : replay())}>
        {#if step}{text.close}{:else}<History />{text.replay}{/if}
      </Button>
      {#if canRun(language)}
        <Button variant="quiet" onclick={run}>
          {#if execution.phase}<Square />{padText.stop}{:else}<Play />{runLabel}{/if}
        </Button>
      {/if}
      {#if onrestore && code.trim() && code !== padCode}
        <Button onclick={() => onrestore({ text: code, language })}>
          {padText.versions.restore}
        </Button>
      {/if}
    </div>
    {#if problem}<Notice kind="bad" text={problem} />{/if}
    {#if step}
      <div class="row player">
        <Button aria-label={isPlaying ? text.pause : text.play} onclick={togglePlaying}>
          {#if isPlaying}<Pause />{:else}<Play />{/if}
        </Button>
        <input
          type="range"
          max={steps.length - 1}
          aria-label={text.position}
          aria-valuetext={stepLabel}
          bind:value={position}
          oninput={() => (isPlaying = false)}
        />
        <span class="small soft number step">{stepLabel}</span>
      </div>
    {/if}
    <div style:--code-height={step ? `calc(${lines * 1.65} * var(--code-text) + 1.5rem)` : null}>
      <CodeView
        {code}
        {language}
        label={text.finalCode({ question: title })}
        follow={step !== undefined}
      />
    </div>
  </div>
  <Progress {execution} {language} />
  {#if result}
    <p class="row small soft">{text.yourRun} <Outcome run={result} /></p>
    {@render output(result)}
  {/if}
  <OtherVersions code={solution} {task} {nameOf} {onrestore} />
  {#if runs.length > 0}
    <details>
      <summary>
        {text.runs({ count: runs.length })}
        <span class="soft last">{finalRun ? text.finalRun : text.finalNotRun}</span>
        {#if finalRun}<Outcome run={finalRun} />{/if}
      </summary>
      <p class="small soft">{text.reported}</p>
      <ol>
        {#each runs.toReversed() as one (one.seq)}
          <li class="stack tight">
            <div class="row">
              <span class="soft">
                {text.step({ time: clock(one.at), name: one.by ? nameOf(one.by) : '' })}
              </span>
              <span class="language"><Outcome run={one} isEarlier={!isFinal(one)} /></span>
              <Button variant="quiet" onclick={() => replay(one.version)}>{text.showCode}</Button>
            </div>
            {@render output(one)}
          </li>
        {/each}
      </ol>
    </details>
  {/if}
</article>

{#snippet output(shown: RunResult | CodeRun)}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
  <div class="output" role="group" aria-label={padText.output} tabindex="0">
    <RunOutput run={shown} />
  </div>
{/snippet}

<style>
  article {
    min-width: 0;
  }
  article:not(:first-of-type) {
    padding-block-start: var(--s4);
    border-block-start: 1px solid var(--line);
  }
  h3 {
    max-width: 80ch;
    line-height: 1.45;
    text-wrap: pretty;
  }
  .row {
    gap: var(--s2);
  }
  .language {
    margin-inline-end: auto;
  }
  .player :global(.button) {
    padding: 0;
  }
  input {
    flex: 1 1 6rem;
    min-width: 0;
    min-height: var(--target);
    margin: 0;
    accent-color: var(--accent);
  }
  .step {
    width: 9rem;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  summary {
    padding-block: 0.375rem;
  }
  .last {
    margin-inline-start: var(--s2);
    font-weight: 400;
  }
  li {
    margin-block-start: var(--s2);
    padding-block-start: var(--s2);
    border-block-start: 1px solid var(--line);
  }
  .output {
    max-height: 12rem;
    overflow: auto;
  }
</style>
