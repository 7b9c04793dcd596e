<!-- The way to start a job's practice, what the job asks for, and its other questions. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Notice from '../../parts/Notice.svelte';
  import Button from '../../ui/Button.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import type { JobListItem } from '../api/jobAds.ts';
  import { practiceOf, questionsApi } from '../api/questions.ts';
  import { Starter } from '../start/starter.svelte.ts';
  import { StyleChoice, STYLES } from '../start/style.svelte.ts';
  import { jobs as s, startText } from '#messages';
  import { Needs } from './needs.svelte.ts';
  import NeedTable from './NeedTable.svelte';
  import { Plan } from './plan.svelte.ts';
  import PlanQuestions from './PlanQuestions.svelte';

  // The most that one practice takes. A list can be longer.
  const QUESTIONS_MAX = 50;

  interface Props {
    job: string;
    // False until an upgrade is finalized. The list then shows every question.
    hasNeeds: boolean;
    onemployer: (name: string | null) => void;
  }
  let { job, hasNeeds, onemployer }: Props = $props();
  const plan = untrack(() => new Plan(job));
  const needs = untrack(() => (hasNeeds ? new Needs(job, () => void plan.list.load()) : null));
  const starter = new Starter();
  const style = new StyleChoice();
  let inTable = $derived(needs?.list.value?.items.map(({ question }) => question.id) ?? []);

  $effect(() => onemployer(needs?.list.value?.employer ?? null));

  function start(items: JobListItem[]): void {
    const practice = { ...practiceOf(items.slice(0, QUESTIONS_MAX), job), style: style.value };
    void starter.start(job, () => questionsApi.practise(practice));
  }

  function reload(): void {
    void needs?.reload();
    void plan.list.load();
  }
</script>

<!-- Another tab may have changed something. -->
<svelte:document onvisibilitychange={() => document.hidden || reload()} />

<Loaded resource={plan.list}>
  {#snippet children(list)}
    {@const others = list.items.filter(({ id }) => !inTable.includes(id))}
    {@const ready = others.filter((item) => item.ready).length}
    {#if list.items.length > 0}
      <div class="start">
        <Segmented label={startText.style} options={STYLES} bind:value={style.value} />
        <Button
          variant="primary"
          busy={plan.busy || starter.pending === job}
          onclick={() => start(list.items)}
        >
          {s.start}
        </Button>
        <span class="soft">{s.questions({ count: list.items.length })}</span>
      </div>
    {/if}
    {#if starter.problem}<Notice kind="bad" text={starter.problem} />{/if}
    {#if needs}
      <Loaded resource={needs.list}>
        {#snippet children(needList)}<NeedTable {needs} list={needList} />{/snippet}
      </Loaded>
      {#if needs.list.settled}
        <div class="others">
          <Disclosure heading title={s.others} hint={s.ready({ ready, total: others.length })}>
            <PlanQuestions {job} {plan} {list} shown={others} />
          </Disclosure>
        </div>
      {/if}
    {:else}
      <PlanQuestions {job} {plan} {list} shown={others} />
    {/if}
  {/snippet}
</Loaded>

<style>
  .start {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s3);
  }
  .others :global(summary h2) {
    font-size: var(--head-2);
  }
  @media (max-width: 40rem) {
    .start {
      flex-direction: column;
      align-items: stretch;
    }
    .start span {
      margin-block: calc(-1 * var(--s2));
      font-size: var(--small);
      text-align: center;
    }
  }
</style>
