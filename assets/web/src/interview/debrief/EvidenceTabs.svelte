<!-- The ratings, notes and transcript of one interview. The printout has all of them. -->
<script lang="ts">
  import { hiring } from '../../api/hiring.ts';
  import { queryParam, setQueryParam } from '../../router.svelte.ts';
  import { answersText, debrief as s, roundsText, highlightsText } from '#messages';
  import Disclosure from '../../ui/Disclosure.svelte';
  import TabPanel from '../../ui/TabPanel.svelte';
  import AnswerMarks from '../../debrief/AnswerMarks.svelte';
  import Behind from '../../debrief/Behind.svelte';
  import Contested from '../../debrief/Contested.svelte';
  import Conversation from './Conversation.svelte';
  import type { Debrief, Evidence } from './load.ts';
  import Ratings from '../../debrief/Ratings.svelte';
  import {
    type Answer,
    type Answers,
    type Coded,
    competencyOf,
    type Row,
    type Spoken,
    type Suggested,
  } from '../../debrief/rows.ts';

  interface Props {
    debrief: Debrief;
    evidence: Evidence;
    rows: readonly Row[];
    isPrinting: boolean;
  }
  let { debrief, evidence, rows, isPrinting }: Props = $props();
  let { kit, contests } = $derived(evidence);
  let engine = $derived(evidence.engine);
  let position = $derived(debrief.position?.id ?? null);
  let chosen = $derived.by(() => {
    const linked = queryParam('tab');
    return linked === 'transcript' || linked === 'code' ? 'record' : linked;
  });
  // A dispute comes first, because it must be read before deciding.
  let tabs = $derived([
    ...(contests.length > 0
      ? [{ value: 'disputed', label: roundsText.disputes, count: contests.length }]
      : []),
    ...(rows.length > 0 ? [{ value: 'ratings', label: s.ratings.title }] : []),
    { value: 'record', label: s.conversation.title },
  ]);
  let shown = $derived((tabs.find(({ value }) => value === chosen) ?? tabs[0])?.value ?? 'record');

  const rowOf = (answer: Answer | Spoken | Suggested | Coded): string | null =>
    rows.find((row) => row.id === competencyOf(answer, kit))?.id ?? null;
  const answersTo = (row: string | null): Answers => ({
    typed: engine?.items.filter((answer) => rowOf(answer) === row) ?? [],
    spoken: engine?.spoken.filter((answer) => rowOf(answer) === row) ?? [],
    suggested: engine?.suggested.filter((answer) => rowOf(answer) === row) ?? [],
    coded: engine?.coded.filter((answer) => rowOf(answer) === row) ?? [],
  });
  let hasAnswers = $derived(
    engine && [engine.items, engine.spoken, engine.suggested, engine.coded].some((it) => it[0]),
  );
  let answers = $derived(hasAnswers ? new Map(rows.map(({ id }) => [id, answersTo(id)])) : null);
  let others = $derived(answersTo(null).typed);

  const POLL_MS = 4000;
  // The outline changes while a model reads it, and when it is corrected in the other tab.
  let mayHaveChanged = false;
  $effect(() => {
    if (shown === 'record') mayHaveChanged = true;
    if (shown !== 'ratings' || !engine || !(engine.pending || mayHaveChanged)) return;
    if (mayHaveChanged) refresh();
    mayHaveChanged = false;
    const timer = setInterval(refresh, POLL_MS);
    return () => clearInterval(timer);
  });

  // After a failure the answers stay as they are, and the timer tries again.
  function refresh(): void {
    hiring.analyses(debrief.id).then(
      (found) => (engine = found),
      () => undefined,
    );
  }
  function choose(tab: string): void {
    chosen = tab;
    setQueryParam('tab', tab);
  }
</script>

<TabPanel label={roundsText.evidence} {tabs} bind:value={() => shown, choose}>
  {#if contests.length > 0}
    <div class={{ 'only-print': shown !== 'disputed' }}><Contested {contests} /></div>
  {/if}
  {#if rows.length > 0}
    <div class={{ 'only-print': shown !== 'ratings' }}>
      <h2 id="ratings" class={{ 'hidden-text': !isPrinting }}>{s.ratings.title}</h2>
      {#if engine?.pending}<p class="small soft" role="status">{answersText.pending}</p>{/if}
      <Ratings {rows} {answers} {contests} {position} by="ratings" />
    </div>
  {/if}
  {#if isPrinting}
    {#each rows as row, index (row.id)}
      <section class={['stack', { 'new-page': index === 0 }]}>
        <h2>{row.name}</h2>
        <Behind {row} answers={answers?.get(row.id) ?? null} {contests} {position} />
      </section>
    {/each}
  {/if}
  <div class={['new-page', { 'only-print': shown !== 'record' }]}>
    <Conversation id={debrief.id} people={debrief.cards.items} />
  </div>
  {#if others.length > 0 && (isPrinting || shown === (rows.length > 0 ? 'ratings' : 'record'))}
    <Disclosure title={s.behind.elsewhere} open={isPrinting}>
      {#each others as answer (answer.answer_id)}<AnswerMarks {answer} {contests} />{/each}
    </Disclosure>
  {/if}
  {#if engine && engine.items.length > 0 && shown === 'ratings'}
    <p class="small soft no-print">{highlightsText.about}</p>
  {/if}
</TabPanel>
