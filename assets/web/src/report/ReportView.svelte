<!-- The report of a live interview or of an imported practice. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import type { Finding, Reading, Report } from '../api/types.ts';
  import { dateTime, whole } from '../formats.ts';
  import { steps } from '../parts/steps.ts';
  import { mixLabel } from '../modes.ts';
  import { homeText } from '../strings/home.ts';
  import { reportText } from '../strings/report.ts';
  import { plain, t } from '../strings.ts';
  import { content } from '../strings/content.ts';
  import AnalysisView from './AnalysisView.svelte';
  import Columns from './Columns.svelte';
  import Conflicts from './Conflicts.svelte';
  import Coverage from './Coverage.svelte';
  import Delivery from './Delivery.svelte';
  import { calibrationLine, isImported, strongestEvidence } from './figures.ts';
  import Findings from './Findings.svelte';
  import Former from './Former.svelte';
  import KeyPoints from './KeyPoints.svelte';
  import ScoreCharts from './ScoreCharts.svelte';

  interface Props {
    report: Report;
    // What a language model read in the answers, by their ids.
    readings?: Readonly<Record<string, Reading>>;
  }
  let { report, readings = {} }: Props = $props();

  // More than this at once is not acted on; each answer below has its own advice.
  const PRIORITIES = 3;

  // One choice per answer, so that marking one leaves the others in peace.
  let chosen = $state<Record<string, string>>({});
  let root = $state<HTMLElement>();

  // It read no answers, so that nothing can be said of them.
  let isFormer = $derived(isImported(report));
  let scored = $derived(report.answers.filter((item) => item.analysis?.score != null).length);

  onMount(() =>
    steps([t.keys.nextAnswer, t.keys.answerBefore], () => root?.querySelectorAll('article')),
  );
  // A bar of the whole report leads to the answer whose words moved that signal most.
  function pickSignal(signal: string): void {
    for (const { answer } of report.answers) chosen[answer.answer_id] = signal;
    const best = strongestEvidence(report, signal);
    const from = best?.analysis?.signals[signal]?.evidence[0]?.from;
    if (best && from !== undefined) void show(best.answer.answer_id, from);
    else if (report.answers[0]) void show(report.answers[0].answer.answer_id);
  }
  function pickFinding(finding: Finding): void {
    chosen[finding.answer_id] = finding.signal;
    void show(finding.answer_id, finding.from);
  }
  async function show(answer: string, from?: number): Promise<void> {
    await tick();
    const sentences = report.answers.find((item) => item.answer.answer_id === answer)?.analysis
      ?.sentences;
    const sentence = from === undefined ? undefined : sentences?.find((one) => from < one.to);
    const target = sentence
      ? document.getElementById(`${answer}-${sentence.from}`)
      : document.getElementById(`answer-${answer}`);
    target?.closest('details')?.setAttribute('open', '');
    target?.focus({ preventScroll: true });
    const still = matchMedia('(prefers-reduced-motion: reduce)').matches;
    target?.scrollIntoView({ block: 'center', behavior: still ? 'auto' : 'smooth' });
  }
</script>

<div class="stack wide report" bind:this={root}>
  <p class="only-print small">
    {t.product} · {dateTime(report.finished_at)} · {calibrationLine(report)}
  </p>

  {#if report.in_words}<p class="in-words" data-in-words>{report.in_words}</p>{/if}

  <section class="card strip keep" aria-label={reportText.report.overview}>
    <div class="score">
      <p class="eyebrow">{reportText.report.score}</p>
      {#if report.score !== null}
        <p>
          <span class="huge number" data-score>{whole(report.score)}</span>
          <span class="soft">{t.analysis.of100}</span>
        </p>
      {:else}
        <p class="lead"><strong>{reportText.report.noScore}</strong></p>
        {#if !isFormer}<p class="small soft">{reportText.report.noScoreAbout}</p>{/if}
      {/if}
    </div>
    <dl>
      {#if !isFormer}
        <div>
          <dt class="eyebrow">{reportText.report.answers}</dt>
          <dd class="number">{reportText.report.answersScored(scored, report.answers.length)}</dd>
        </div>
      {/if}
      <div>
        <dt class="eyebrow">{reportText.report.finished}</dt>
        <dd>{dateTime(report.finished_at)}</dd>
      </div>
      <div>
        <dt class="eyebrow">{homeText.home.modeLabel}</dt>
        <dd>{report.mode ? mixLabel(report.mode, plain) : '–'}</dd>
      </div>
    </dl>
    {#if report.calibration_note}<p class="small soft note">{report.calibration_note}</p>{/if}
  </section>

  {#if isFormer}
    <Former {report} />
  {:else}
    <Columns>
      <section class="card stack" aria-labelledby="risks">
        <h2 id="risks">{reportText.report.risks}</h2>
        <Findings
          items={report.risks.slice(0, PRIORITIES)}
          answers={report.answers}
          kind="risk"
          empty={reportText.report.risksEmpty}
          onpick={pickFinding}
        />
      </section>
      <section class="card stack" aria-labelledby="strengths">
        <h2 id="strengths">{reportText.report.strengths}</h2>
        <Findings
          items={report.strengths.slice(0, PRIORITIES)}
          answers={report.answers}
          kind="strength"
          empty={reportText.report.strengthsEmpty}
          onpick={pickFinding}
        />
      </section>
    </Columns>

    {#if report.conflicts.length > 0}
      <section class="card stack" aria-labelledby="conflicts">
        <div class="stack tight">
          <h2 id="conflicts">{reportText.report.conflicts}</h2>
          <p class="small soft">{reportText.report.conflictsAbout}</p>
        </div>
        <Conflicts conflicts={report.conflicts} />
      </section>
    {/if}

    {#if report.coverage && report.coverage.length > 0}
      <section class="card stack" aria-labelledby="coverage">
        <div class="stack tight">
          <h2 id="coverage">{reportText.report.coverage}</h2>
          <p class="small soft">{reportText.report.coverageAbout}</p>
        </div>
        <Coverage
          items={report.coverage}
          answers={report.answers}
          onpick={(answer) => void show(answer)}
        />
      </section>
    {/if}

    <details class="on-paper">
      <summary>{content.details}</summary>
      <ScoreCharts {report} onsignal={pickSignal} onanswer={(answer) => void show(answer)} />
    </details>

    <section class="stack new-page" aria-labelledby="each">
      <h2 id="each">{reportText.report.each}</h2>
      {#each report.answers as item, i (item.answer.answer_id)}
        <article class="card stack answer" id="answer-{item.answer.answer_id}" tabindex="-1">
          <div class="stack tight">
            <p class="eyebrow">{reportText.report.questionN(i + 1)}</p>
            <h3>{item.question.text}</h3>
          </div>
          <AnalysisView
            id={item.answer.answer_id}
            text={item.answer.text}
            analysis={item.analysis}
            reading={readings[item.answer.answer_id] ?? null}
            level={4}
            bind:chosen={
              () => chosen[item.answer.answer_id] ?? '',
              (name) => (chosen[item.answer.answer_id] = name)
            }
          />
          {#if item.analysis?.content?.points.length}
            <KeyPoints
              content={item.analysis.content}
              text={item.answer.text}
              level={4}
              neutral={report.kind === 'live'}
            />
          {/if}
        </article>
      {/each}
    </section>

    <Delivery {report} />
  {/if}

  <section class="stack tight keep limits" aria-labelledby="limits">
    <h2 id="limits">{reportText.report.limits}</h2>
    <p class="soft">{report.limits}</p>
  </section>
</div>

<style>
  .in-words {
    max-width: 90ch;
    font-size: var(--lead);
    line-height: 1.4;
  }
  .strip {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s5) var(--s7);
  }
  .huge {
    font-size: clamp(3rem, 2rem + 4vw, 4.25rem);
    font-weight: 680;
    letter-spacing: -0.04em;
    line-height: 1;
  }
  .lead {
    font-size: var(--head-2);
  }
  .strip dl {
    display: flex;
    flex: 1 1 24rem;
    flex-wrap: wrap;
    gap: var(--s4) var(--s6);
  }
  .note {
    flex-basis: 100%;
  }
  .report {
    gap: var(--s5);
  }
  .answer {
    gap: var(--s5);
    scroll-margin-block: 6rem;
  }
  .answer h3 {
    max-width: 46ch;
    font-size: var(--head-2);
  }
  summary {
    min-height: var(--target);
    padding-block: 0.625rem;
  }
  .limits {
    padding: var(--s4) 0;
  }
</style>
