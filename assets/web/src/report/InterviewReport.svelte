<!-- The report of a live interview or of an imported practice. Each row opens its answer. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import type { Finding, Reading, Report } from '../api/types.ts';
  import { dateTime, whole } from '../formats.ts';
  import { mixLabel } from '../modes.ts';
  import { steps } from '../parts/steps.ts';
  import { plain, t } from '../strings.ts';
  import { reportText } from '../strings/report.ts';
  import DetailsRow from '../ui/DetailsRow.svelte';
  import Disclosure from '../ui/Disclosure.svelte';
  import Section from '../ui/Section.svelte';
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
    // A language model's reviews, by answer ID.
    readings?: Readonly<Record<string, Reading>>;
  }
  let { report, readings = {} }: Props = $props();
  const s = reportText.report;
  // Each answer has the rest of its findings.
  const FINDINGS_MAX = 3;
  // Both by answer ID.
  const highlighted = $state<Record<string, string>>({});
  const scoresOpen = $state<Record<string, boolean>>({});
  let list = $state<HTMLElement>();

  let { answers } = $derived(report);
  let scored = $derived(answers.filter(({ analysis }) => analysis?.score != null).length);
  let findings = $derived([
    { kind: 'risk', title: s.risks, items: report.risks, empty: s.risksEmpty },
    { kind: 'strength', title: s.strengths, items: report.strengths, empty: s.strengthsEmpty },
  ] as const);

  const rows = () => list?.querySelectorAll(':scope > li > details > summary');
  onMount(() => steps([t.keys.nextAnswer, t.keys.answerBefore], rows));

  // Opens an answer. With a signal, it also highlights the evidence at the offset `from`.
  async function show(id: string, signal?: string, from?: number): Promise<void> {
    const row = document.getElementById(`answer-${id}`);
    row?.querySelector('details')?.setAttribute('open', '');
    if (signal) {
      highlighted[id] = signal;
      scoresOpen[id] = true;
    }
    await tick();
    const sentences = answers.find(({ answer }) => answer.answer_id === id)?.analysis?.sentences;
    const start = sentences?.find(({ to }) => from !== undefined && from < to)?.from;
    const target = document.getElementById(`${id}-${start}`) ?? row?.querySelector('summary');
    target?.focus({ preventScroll: true });
    target?.scrollIntoView({ block: 'center' });
  }
  function onsignal(signal: string): void {
    const best = strongestEvidence(report, signal) ?? answers[0];
    const from = best?.analysis?.signals[signal]?.evidence[0]?.from;
    if (best) void show(best.answer.answer_id, signal, from);
  }
  const onpick = ({ answer_id, signal, from }: Finding) => show(answer_id, signal, from);
</script>

<div class="stack">
  <p class="only-print small">
    {t.product} · {dateTime(report.finished_at)} · {calibrationLine(report)}
  </p>
  <section class="stack tight keep" aria-label={s.overview}>
    <p class="soft">
      {#if report.score === null}
        <strong>{s.noScore}</strong>
      {:else}
        <strong class="number" data-score>{whole(report.score)}</strong>
        {t.analysis.of100}
      {/if}
      {#if answers.length > 0}· {s.answersScored(scored, answers.length)}{/if}
      {#if report.mode && report.kind === 'practice'}· {mixLabel(report.mode, plain)}{/if}
    </p>
    {#if report.in_words}<p data-in-words>{report.in_words}</p>{/if}
    {#if report.calibration_note}<p class="small soft">{report.calibration_note}</p>{/if}
  </section>

  {#if isImported(report)}
    <Former {report} />
  {:else if answers.length > 0}
    <Section wide title={s.answers}>
      <ol bind:this={list}>
        {#each answers as { question, answer: { answer_id: id, text }, analysis } (id)}
          {@const note = analysis?.score == null ? s.noScore : whole(analysis.score)}
          <DetailsRow id="answer-{id}" title={question.text} {note}>
            <Columns>
              <p class="answer" dir="auto">{text}</p>
              {#if analysis?.content?.points.length}
                <KeyPoints content={analysis.content} {text} neutral={report.kind === 'live'} />
              {/if}
            </Columns>
            <Disclosure
              title={s.reasons}
              bind:open={() => scoresOpen[id] ?? false, (open) => (scoresOpen[id] = open)}
            >
              <AnalysisView
                {id}
                {text}
                {analysis}
                reading={readings[id] ?? null}
                level={4}
                bind:chosen={() => highlighted[id] ?? '', (signal) => (highlighted[id] = signal)}
              />
            </Disclosure>
          </DetailsRow>
        {/each}
      </ol>
    </Section>
    {#if report.conflicts.length > 0}
      <Section wide title={s.conflicts}><Conflicts conflicts={report.conflicts} /></Section>
    {/if}
    <ul class="more">
      {#if report.coverage?.length}
        <DetailsRow title={s.coverage}>
          <p class="small soft">{s.coverageAbout}</p>
          <Coverage items={report.coverage} {answers} onpick={(id) => show(id)} />
        </DetailsRow>
      {/if}
      <DetailsRow title={s.howScored}>
        <Columns>
          {#each findings as { title, items, ...rest } (title)}
            <section class="stack">
              <h2>{title}</h2>
              <Findings {...rest} items={items.slice(0, FINDINGS_MAX)} {answers} {onpick} />
            </section>
          {/each}
        </Columns>
        <ScoreCharts {report} {onsignal} onanswer={(id) => show(id)} />
        <Delivery {report} />
      </DetailsRow>
    </ul>
  {/if}
  <p class="small soft keep">{report.limits}</p>
</div>

<style>
  strong {
    color: var(--ink);
    font-size: var(--head-1);
    font-weight: 620;
  }
  .answer {
    white-space: pre-wrap;
  }
  .more {
    border-block: 1px solid var(--line);
  }
</style>
