<!-- The debrief of one interview: who is still missing; then the ratings side by side, what stands
     behind them, and the decision. -->
<script lang="ts">
  import { flushSync, tick } from 'svelte';
  import { saying } from '../api/client.ts';
  import {
    type Appointment,
    type Cards,
    type Contest,
    type Decisions,
    type EngineView,
    hiring,
    type InterviewKit,
  } from '../api/hiring.ts';
  import { api } from '../api/routes.ts';
  import { allowed } from '../debrief/allowed.ts';
  import AnswerMarks from '../debrief/AnswerMarks.svelte';
  import Behind from '../debrief/Behind.svelte';
  import Contested from '../debrief/Contested.svelte';
  import Conversation from '../debrief/Conversation.svelte';
  import Decide from '../debrief/Decide.svelte';
  import Ratings from '../debrief/Ratings.svelte';
  import Recommendations from '../debrief/Recommendations.svelte';
  import { type Answer, competencyOf, gapsOf, isMissing, rowsOf, voicesOf } from '../debrief/rows.ts';
  import Summaries from '../debrief/Summaries.svelte';
  import Waiting from '../debrief/Waiting.svelte';
  import { dateTime } from '../formats.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import Notice from '../parts/Notice.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Print from '../parts/Print.svelte';
  import { session } from '../session.svelte.ts';
  import { debrief as s, listed } from '../strings/debrief.ts';
  import { t } from '../strings.ts';

  // What is read once the cards are open.
  interface Found {
    kit: InterviewKit;
    engine: EngineView | null;
    contests: readonly Contest[];
    decisions: Decisions | null;
  }
  interface Head {
    name: string;
    about: string;
    position: Appointment['position'];
  }

  let { id }: { id: string } = $props();
  let cards = $state.raw<Cards | null>(null);
  let behind = $state.raw<Found | null>(null);
  let head = $state.raw<Head>({ name: '', about: '', position: null });
  let trouble = $state('');
  // When it is printed: paper has one page to talk from, and what stands behind it on those that follow.
  let printed = $state('');
  function print(): void {
    flushSync(() => {
      printed = new Date().toISOString();
    });
  }

  async function readHead(): Promise<void> {
    const found = await allowed(hiring.appointmentFacts(id));
    if (!found) {
      // An interview without an appointment has a title all the same.
      head = { name: (await api.interview(id)).title, about: '', position: null };
      return;
    }
    const names = found.people.filter(({ part }) => part === 'candidate');
    head = {
      name: listed(names.map((one) => one.display_name)) || found.title,
      about: `${found.position?.title ?? found.title} · ${dateTime(found.starts_at)}`,
      position: found.position,
    };
  }
  // Without its name the debrief is as good.
  void readHead().catch(() => undefined);

  async function take(found: Cards): Promise<void> {
    if (found.open) {
      const [kit, engine, contests, decisions] = await Promise.all([
        hiring.interviewKit(id),
        allowed(hiring.analyses(id)),
        allowed(hiring.contests(id)),
        allowed(hiring.decisions(id)),
      ]);
      behind = { kit, engine, contests: contests?.items ?? [], decisions };
    }
    cards = found;
  }
  async function read(): Promise<void> {
    trouble = '';
    try {
      await take(await hiring.cards(id));
    } catch (error) {
      trouble = saying(error);
    }
  }
  void read();

  async function opened(found: Cards): Promise<void> {
    try {
      await take(found);
    } catch (error) {
      trouble = saying(error);
      return;
    }
    announce(s.early.opened);
    // The button that was pressed is gone, and the focus with it.
    await tick();
    document.getElementById('ratings')?.focus();
  }

  let rows = $derived(cards && behind ? rowsOf(cards, behind.kit) : []);
  let gaps = $derived(gapsOf(rows, cards?.unassessed).map((row) => row.name));
  let own = $derived(cards?.items.find((card) => card.person_id === session.me?.id));
  // Whoever sees this has a card or will write none, and is not waited for.
  let missing = $derived((cards?.items ?? []).filter((card) => card !== own && isMissing(card)));
  let may = $derived(behind?.decisions?.is_decider === true);

  // Answers by the competency that they tell about; null for those that belong to none.
  let answers = $derived.by(() => {
    if (!behind?.engine) return null;
    const found = new Map<string | null, Answer[]>();
    for (const answer of behind.engine.items) {
      const competency = competencyOf(answer, behind.kit);
      const key = rows.some((row) => row.id === competency) ? competency : null;
      found.set(key, [...(found.get(key) ?? []), answer]);
    }
    return found;
  });
  let others = $derived(answers?.get(null) ?? []);
  // Contested words that stand in no answer, such as a line that was said in between.
  let loose = $derived(
    (behind?.contests ?? []).filter(
      ({ seq }) => !behind?.engine?.items.some((answer) => answer.seq === seq),
    ),
  );
</script>

<svelte:window onbeforeprint={print} onafterprint={() => (printed = '')} />

<div class="stack wide">
  <PageHead
    title={head.name ? s.titleOf(head.name) : s.title}
    {...head.about ? { about: head.about } : {}}
  >
    {#if cards?.open}
      <button
        class="button"
        type="button"
        onclick={() => document.getElementById('conversation')?.focus()}
        >{s.conversation.title}</button
      >
      <Print />
    {/if}
  </PageHead>
  {#if trouble}
    <Notice kind="bad" text={trouble}>
      <button class="button" type="button" onclick={read}>{t.retry}</button>
    </Notice>
  {:else if !cards}
    <p class="soft" role="status">{t.loading}</p>
  {:else if !cards.open || !behind}
    <Waiting interview={id} {cards} onopened={opened} />
    <Conversation {id} people={cards.items} />
  {:else}
    {#if printed}
      <p class="small soft">{s.printed(session.me?.organisation ?? '', dateTime(printed))}</p>
    {/if}
    {#if gaps.length > 0}
      <Notice kind="warn">
        <div>
          <p><strong>{s.gaps.nobody(gaps)}</strong></p>
          {#if behind.decisions?.items.length === 0}
            <p>{may ? s.gaps.decides : s.gaps.waits}</p>
          {/if}
        </div>
        {#if may && behind.decisions?.items.length === 0}
          <button
            class="button no-print"
            type="button"
            onclick={() => document.getElementById('decision')?.focus()}>{s.gaps.anyway}</button
          >
        {/if}
      </Notice>
    {/if}
    {#if missing.length > 0}
      <Notice text={s.waiting.still(missing.map((card) => card.display_name))} />
    {/if}

    <section class="card stack" aria-labelledby="ratings">
      <div class="row apart">
        <h2 id="ratings" tabindex="-1">{s.ratings.title}</h2>
        {#if own?.state === 'submitted'}
          <a class="button no-print" href="/scorecards/{id}">{s.ratings.amend}</a>
        {/if}
      </div>
      {#if rows.length > 0}
        <p class="small soft no-print">{s.ratings.about}</p>
        <Ratings {rows} {answers} contests={behind.contests} by="ratings" />
      {:else}
        <p class="soft">{s.ratings.none}</p>
      {/if}
      {#if behind.engine}<p class="small soft no-print">{behind.engine.about}</p>{/if}
    </section>

    {#if others.length > 0 || loose.length > 0}
      <section class="card stack elsewhere" aria-labelledby="elsewhere">
        <h2 id="elsewhere">{s.behind.elsewhere}</h2>
        <p class="small soft">{s.behind.elsewhereAbout}</p>
        {#if loose.length > 0}<Contested contests={loose} />{/if}
        {#each others as answer (answer.answer_id)}
          <AnswerMarks {answer} contests={behind.contests} />
        {/each}
      </section>
    {/if}

    <Recommendations voices={voicesOf(cards.items)} />
    <Summaries cards={cards.items} />
    {#if behind.decisions}
      <Decide
        interview={id}
        decisions={behind.decisions}
        {may}
        {gaps}
        position={head.position}
        ondecided={(decisions) => (behind = behind && { ...behind, decisions })}
      />
    {/if}
    {#if printed}
      {#each rows as row, i (row.id)}
        <section class="stack" class:new-page={i === 0}>
          <h2>{row.name}</h2>
          <Behind
            {row}
            answers={answers ? (answers.get(row.id) ?? []) : null}
            contests={behind.contests}
          />
        </section>
      {/each}
    {/if}
    <div class="new-page" id="conversation" tabindex="-1">
      <Conversation {id} people={cards.items} />
    </div>
  {/if}
</div>

<style>
  h2:focus,
  #conversation:focus {
    outline: none;
  }
  @media print {
    .elsewhere,
    #conversation {
      order: 1;
    }
  }
</style>
