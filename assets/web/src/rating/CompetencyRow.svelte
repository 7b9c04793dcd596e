<!-- One competency: its rating and evidence, beside the reader's notes and ticks. -->
<script lang="ts">
  import type { CardPatch, Competency, Rating } from '../api/hiring.ts';
  import type { Notebook } from '../notebook/notebook.svelte.ts';
  import TopicNotes from '../notebook/TopicNotes.svelte';
  import { asEvidence, type Topic } from '../notebook/topics.ts';
  import TopicTicks from '../notebook/TopicTicks.svelte';
  import { rating } from '../strings/rating.ts';
  import { scorecardText as s } from '../strings/scorecard.ts';
  import GrowingText from './GrowingText.svelte';
  import RatingScale from './RatingScale.svelte';

  interface Props {
    competency: Competency;
    value: Rating;
    who: string;
    expanded: boolean;
    errors: Readonly<Record<string, string>>;
    notebook: Notebook | undefined;
    topics: readonly Topic[];
    onedit: (edits: CardPatch) => void;
    onfocus: () => void;
  }
  let { competency, value, who, expanded, errors, notebook, topics, onedit, onfocus }: Props =
    $props();
  const uid = $props.id();
  let { id, name } = $derived(competency);
  let evidenceError = $derived(errors[`ratings.${id}.evidence`]);
  let noted = $derived(notebook ? asEvidence(topics, (question) => notebook.own(question)) : '');

  function rate(level: number | null): void {
    onedit({ ratings: [{ competency: id, rating: level, not_assessed: level === null }] });
  }
  function write(evidence: string): void {
    onedit({ ratings: [{ competency: id, evidence }] });
  }
  function useNotes(): void {
    write(noted);
    document.getElementById(`evidence-${uid}`)?.focus();
  }
</script>

<div class="columns keep" data-competency={id} onfocusin={onfocus}>
  <div class="rating">
    <RatingScale
      {competency}
      {value}
      {who}
      {expanded}
      error={errors[`ratings.${id}`]}
      onrate={rate}
    />
    {#if !value.not_assessed || value.evidence}
      <div class="evidence">
        <GrowingText
          id="evidence-{uid}"
          aria-label={rating.evidence(name)}
          aria-invalid={evidenceError ? true : undefined}
          aria-describedby={evidenceError ? `error-${uid}` : undefined}
          data-field="ratings.{id}.evidence"
          placeholder={s.evidencePlaceholder}
          value={value.evidence}
          onwrite={write}
        />
        {#if noted && !value.evidence}
          <button
            class="button quiet"
            type="button"
            aria-label={s.useNotesNamed(name)}
            onclick={useNotes}>{s.useNotes}</button
          >
        {/if}
      </div>
      {#if evidenceError}<p class="small error" id="error-{uid}">{evidenceError}</p>{/if}
    {/if}
  </div>
  {#if notebook && topics.length > 0}
    <TopicNotes {notebook} {topics} />
    <TopicTicks {notebook} {topics} label={s.pointsOf(name)} />
  {:else if notebook}
    <p class="small soft unasked">{s.noQuestion}</p>
  {/if}
</div>

<style>
  .rating {
    display: flex;
    flex-direction: column;
    gap: 0.125rem;
  }
  .evidence {
    display: flex;
    align-items: flex-start;
    gap: var(--s2);
    margin-block-start: 0.125rem;
  }
  .button {
    flex: none;
  }
  .error {
    color: var(--bad);
    font-weight: 530;
  }
  .unasked {
    padding-block-start: 0.375rem;
  }
  @container (max-width: 40rem) {
    .unasked {
      display: none;
    }
  }
</style>
