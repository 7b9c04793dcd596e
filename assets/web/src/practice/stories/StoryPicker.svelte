<!-- The dialog that chooses the story for a question. The closest ones come first. -->
<script lang="ts">
  import { saying } from '../../api/client.ts';
  import { matcher } from '../../lib/search.ts';
  import Modal from '../../parts/Modal.svelte';
  import Notice from '../../parts/Notice.svelte';
  import Button from '../../ui/Button.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import SearchField from '../../ui/SearchField.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { NO_JOB } from '../api/questions.ts';
  import { storiesApi, type Story } from '../api/stories.ts';
  import { storiesText } from '#messages';
  import { jobIdOf } from './actions.ts';
  import { buildUrl, currentUrl } from './address.ts';
  import Choice from './Choice.svelte';

  // From this many other stories on, they can be searched.
  const SEARCHED_MIN = 6;
  const CUES_SHOWN = 3;

  interface Props {
    question: string;
    job: string | null | undefined;
    // The question as it is asked.
    text?: string;
    // It also runs after an undo.
    onchosen: () => void;
    onclose: () => void;
  }
  let { question, job, text = '', onchosen, onclose }: Props = $props();
  const s = storiesText.picker;
  const resource = new Resource(load);
  let open = $state(true);
  let query = $state('');
  let problem = $state('');

  async function load() {
    const [offered, all] = await Promise.all([
      storiesApi.ofQuestion(question, job ?? NO_JOB),
      storiesApi.all(),
    ]);

    const { chosen, closest } = offered;
    const nearIds = [chosen?.id, ...closest.map(({ id }) => id)];
    const near = nearIds.flatMap((id) => all.filter((story) => story.id === id));
    const isUsable = ({ job_id }: Story): boolean => job_id === null || job_id === job;
    const others = all.filter((one) => isUsable(one) && !near.includes(one));
    return { offered, chosen, near, others };
  }

  async function choose(story: Story | null): Promise<void> {
    // The dialog's props are gone by the time of an undo.
    const asked = { question, job: jobIdOf(job), onchosen };
    const before = resource.value?.offered;
    if (!before) return;
    const undo = () =>
      storiesApi.chooseAsBefore(asked.question, before, asked.job).then(asked.onchosen);

    try {
      await storiesApi.choose(asked.question, story?.id ?? null, asked.job).then(asked.onchosen);
    } catch (error) {
      problem = saying(error);
      return;
    }
    onclose();
    toast.show(story ? s.chosen({ title: story.title }) : s.cleared, undo);
  }

  function wordsOf({ title, facts }: Story): string {
    return [title, ...facts.map((fact) => fact.text)].join(' ');
  }
</script>

{#snippet choices(stories: Story[])}
  {#each stories as story (story.id)}
    {const cues = $derived(story.facts.slice(0, CUES_SHOWN).map(({ cue }) => cue))}
    <Choice
      text={story.title}
      detail={cues.join(' · ')}
      isChosen={story.id === resource.value?.chosen?.id}
      onclick={() => choose(story)}
    />
  {/each}
{/snippet}

<Modal bind:open pinned title={storiesText.choose} {onclose}>
  {#if text}<p dir="auto">{text}</p>{/if}
  {#if problem}<Notice kind="bad" text={problem} />{/if}
  <Loaded {resource}>
    {#snippet children({ near, others })}
      <div class="stack tight">
        {#if near.length > 0}
          <h3 class="eyebrow">{s.closest}</h3>
          {@render choices(near)}
        {/if}
        {#if others.length > 0}
          {const matches = $derived(matcher(query))}
          <h3 class="eyebrow">{s.others}</h3>
          {#if others.length >= SEARCHED_MIN}
            <SearchField label={storiesText.search} bind:value={query} />
          {/if}
          {@render choices(others.filter((story) => matches(wordsOf(story))))}
        {:else if near.length === 0}
          <p class="soft">{storiesText.emptyTitle}</p>
        {/if}
      </div>
    {/snippet}
  </Loaded>
  {#snippet acts()}
    {#if resource.value?.chosen}
      <Button variant="quiet" onclick={() => choose(null)}>{s.clear}</Button>
    {/if}
    <Button href={buildUrl({ question, job, back: currentUrl() })}>{s.build}</Button>
  {/snippet}
</Modal>

<style>
  div {
    --search-width: 100%;
  }
  h3 {
    margin-block-start: var(--s1);
    letter-spacing: 0;
  }
</style>
