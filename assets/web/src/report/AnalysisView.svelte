<!-- One answer of a live interview, with the evidence for a signal highlighted. It has no score. -->
<script lang="ts">
  import { type Analysis, type Reading, SIGNALS } from '../api/types.ts';
  import { whole as rounded } from '../formats.ts';
  import { reportText, signalText, staffText, t } from '#messages';
  import { signalName } from '../shared/scores/signalName.ts';
  import AnswerText from './AnswerText.svelte';
  import Careful from './Careful.svelte';
  import Conflicts from './Conflicts.svelte';
  import { countsAgainst, hasScale } from './scales.ts';
  import { slice } from './spans.ts';
  import { ruleName } from '../shared/scores/ruleName.ts';

  interface Props {
    id: string;
    text: string;
    analysis: Analysis | null;
    // What a language model read in it; it takes back what it contradicts.
    reading?: Reading | null;
  }
  let { id, text, analysis, reading = null }: Props = $props();
  const uid = $props.id();
  // A list longer than this would hide the answer below it; the marks in the text show all.
  const EVIDENCE_MAX = 12;

  let chosen = $state('');
  let names = $derived(
    analysis
      ? [...SIGNALS, ...Object.keys(analysis.signals)].filter(
          (name, i, all) =>
            (hasScale(name) || analysis.signals[name]?.evidence.length) &&
            analysis.signals[name] &&
            all.indexOf(name) === i,
        )
      : [],
  );
  let signal = $derived(analysis?.signals[chosen]);
  let evidence = $derived(signal?.evidence ?? []);
  let label = $derived(reading?.answered ?? analysis?.answered.label ?? null);
  const tone = { clear: 'good', partial: 'warn', declined: '' } as const;
</script>

{#snippet whole(analysis: Analysis)}
  {#if label}
    <div class="row">
      <span class="badge {tone[label]}">{t.analysis.answered[label]}</span>
      {#if analysis.answered.missed?.length}
        <span class="small soft"
          >{t.labelled({ label: t.analysis.missed, value: analysis.answered.missed.join(', ') })}</span
        >
      {/if}
    </div>
  {/if}
  <div class="stack words">
    <div class="row apart">
      <h4>{t.analysis.textOf}</h4>
      <div class="row chooser no-print">
        <label class="small soft" for="mark-{uid}">{t.analysis.mark}</label>
        <select class="input" id="mark-{uid}" bind:value={chosen}>
          <option value="">{t.analysis.markNone}</option>
          {#each names as name (name)}
            <option value={name}>
              {signalName(name)} ({analysis.signals[name]?.evidence.length ?? 0})
            </option>
          {/each}
        </select>
      </div>
    </div>
    <AnswerText {id} {text} sentences={analysis.sentences} marks={evidence} />
    {#if signal}
      <div class="behind" aria-live="polite">
        <p class="small">
          <strong>{signalName(chosen)}</strong>
          {#if signal.value !== null}<span class="number">{rounded(signal.value)}</span>{/if}
          {#if signal.anchor}<span class="soft">· {signal.anchor}</span>{/if}
        </p>
        {#if signal.next}
          <p class="small">{t.labelled({ label: t.analysis.next, value: signal.next })}</p>
        {/if}
        {#if evidence.length === 0}
          <p class="small soft">{t.analysis.noEvidence}</p>
        {:else}
          <ul class="small">
            {#each evidence.slice(0, EVIDENCE_MAX) as mark, i (i)}
              <li>
                {t.quoted({ text: slice(text, mark.from, mark.to) })}
                <span class="soft">
                  · {ruleName(mark.rule)}{#if countsAgainst(mark.rule)}, {signalText.counts.against}{/if}
                </span>
              </li>
            {/each}
          </ul>
          {#if evidence.length > EVIDENCE_MAX}<p class="small soft">
              {t.analysis.marks({ n: evidence.length })}
            </p>{/if}
        {/if}
      </div>
    {/if}
  </div>

  {#if analysis.conflicts.length > 0}
    <div class="stack tight">
      <h4>{reportText.report.conflicts}</h4>
      <Conflicts conflicts={analysis.conflicts} />
    </div>
  {/if}
{/snippet}

<div class="analysis" data-analysis={id}>
  {#if !analysis || analysis.hints.some(({ code }) => code === 'content.not_english')}
    <p class="soft">{analysis ? staffText.notEnglish : t.analysis.pending}</p>
    <AnswerText {id} {text} sentences={[]} marks={[]} />
  {:else}
    {#if reading}<Careful {reading} />{/if}
    {@render whole(analysis)}
  {/if}
</div>

<style>
  .analysis {
    display: flex;
    flex-direction: column;
    gap: var(--s5);
  }
  .words {
    min-width: 0;
    gap: var(--s3);
  }
  .chooser .input {
    width: auto;
    max-width: 100%;
    padding-block: 0.375rem;
    font-size: var(--small);
  }
  .behind {
    display: flex;
    flex-direction: column;
    gap: 0.25rem;
    padding: 0.75rem 1rem;
    border-radius: var(--round);
    background: var(--sunken);
  }
</style>
