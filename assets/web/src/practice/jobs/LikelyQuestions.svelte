<!-- What a job's interviewers are likely to ask, and which story answers it. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Notice from '../../parts/Notice.svelte';
  import { session } from '../../session.svelte.ts';
  import RoleChoice from '../../shared/kits/RoleChoice.svelte';
  import type { Action } from '../../ui/ActionMenu.svelte';
  import Button from '../../ui/Button.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import type { JobAd, JobList, JobNeed } from '../api/jobAds.ts';
  import { onChange } from '../questions/onChange.svelte.ts';
  import { roundNote } from '../rounds/rounds.ts';
  import CvChip from '../start/CvChip.svelte';
  import StoryPicker from '../stories/StoryPicker.svelte';
  import { beforeStoriesText, jobs, likelyText as s, needsText, storiesText } from '#messages';
  import AlsoPrepare from './AlsoPrepare.svelte';
  import EditNeeds from './EditNeeds.svelte';
  import { type Likely, likelyOf } from './likely.ts';
  import LikelyRow from './LikelyRow.svelte';
  import type { Needs } from './needs.svelte.ts';
  import type { Plan } from './plan.svelte.ts';

  interface Props {
    ad: JobAd;
    plan: Plan;
    // The questions are reloaded whenever this is.
    list: JobList;
    needs: Needs;
  }
  let { ad, plan, list, needs }: Props = $props();
  const uid = $props.id();
  const job = untrack(() => ad.id);
  const likely = new Resource(() => likelyOf(job, list));
  let choosing = $state.raw<Likely | null>(null);
  let editsNeeds = $state(false);

  let rows = $derived(likely.value?.filter(({ wants_example }) => wants_example) ?? []);
  let usual = $derived(likely.value?.filter(({ wants_example }) => !wants_example) ?? []);
  let counted = $derived(rows.filter(({ story, needs_no_story }) => story || !needs_no_story));
  let withStory = $derived(counted.filter(({ story }) => story).length);

  onChange(
    () => list,
    () => void likely.load(),
  );

  function needOf(id: string): JobNeed | undefined {
    return needs.list.value?.items.find(({ question }) => question.id === id);
  }

  function editsOf({ id, listed }: Likely): Action[] {
    const place = (): number => list.items.findIndex((item) => item.id === id);
    const swap = (): void => void (plan.busy || plan.swap(listed, place()));
    const remove = (): void => {
      if (id === rows.at(-1)?.id) document.querySelector('main')?.focus({ preventScroll: true });
      if (!plan.busy) void plan.remove(listed, place());
    };
    const edits: Action[] = [
      { label: jobs.swap, run: swap, divided: true },
      { label: jobs.removeQuestion, run: remove },
    ];

    const need = needOf(id);
    if (!need) return edits;

    const lacks = need.evidence?.kind === 'no_experience';
    const label = lacks ? needsText.haveSome : needsText.haveNone;
    return [{ label, run: () => void needs.setLacking(need.text, !lacks) }, ...edits];
  }
</script>

<section class="stack tight" aria-labelledby={uid}>
  <div class="top">
    <h2 id={uid}>{jobs.likely}</h2>
    <p class="small soft" role="status">
      {#if !session.me?.stories}
        {beforeStoriesText.waiting}
      {:else if counted.length > 0}
        {s.count({ count: withStory, total: counted.length })}
      {/if}
    </p>
    <CvChip onclosed={() => void needs.reload().then(() => plan.list.load())} />
    <RoleChoice role={list.role} change={(id) => plan.setRole(id)} />
  </div>
  {#if needs.problem}<Notice kind="bad" text={needs.problem} />{/if}
  <Loaded resource={likely}>
    <table aria-labelledby={uid}>
      <thead>
        <tr>
          <th scope="col">{s.theme}</th>
          <th scope="col">{storiesText.yours}</th>
          <th scope="col">{storiesText.fromMemory}</th>
          <th scope="col"><span class="hidden-text">{jobs.columns.actions}</span></th>
        </tr>
      </thead>
      <tbody>
        <!-- Rows are keyed by place, so that the focus stays on the menu after a change. -->
        {#each rows as item, at (at)}
          <LikelyRow
            {job}
            {item}
            note={roundNote(ad, item.id)}
            evidence={session.me?.stories ? null : needOf(item.id)?.evidence?.text}
            edits={editsOf(item)}
            onchoose={() => (choosing = item)}
            onchosen={() => plan.list.load()}
          />
        {/each}
      </tbody>
    </table>
    <div class="row">
      <Loaded resource={needs.list}>
        <Button aria-haspopup="dialog" onclick={() => (editsNeeds = true)}>{needsText.edit}</Button>
      </Loaded>
      <Button href="/questions?job={job}&tab=all">{jobs.findQuestions}</Button>
    </div>
  </Loaded>
</section>
{#if usual.length > 0}<AlsoPrepare {job} items={usual} />{/if}
{#if choosing}
  <StoryPicker
    question={choosing.id}
    text={choosing.text}
    {job}
    onchosen={() => void plan.list.load()}
    onclose={() => (choosing = null)}
  />
{/if}
{#if editsNeeds && needs.list.value}
  <EditNeeds {needs} list={needs.list.value} onclose={() => (editsNeeds = false)} />
{/if}

<style>
  .top {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s4);
  }
  .top > p {
    flex: 1 0 auto;
    max-width: 100%;
  }
  table {
    font-variant-numeric: normal;
  }
  th {
    font-size: 0.75rem;
    white-space: nowrap;
  }
  th:first-child {
    padding-inline-start: 0;
  }
  .row {
    gap: var(--s2);
  }
  @media (max-width: 48rem) {
    thead {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
</style>
