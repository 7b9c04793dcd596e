<!-- Above the answer: the story to tell with its cue words, or else the offer to tell one. -->
<script lang="ts">
  import { onMount, type Snippet, untrack } from 'svelte';
  import { saying } from '../../api/client.ts';
  import type { Id } from '../../api/types.ts';
  import type { Schemas } from '../../lib/api/schemas.ts';
  import Notice from '../../parts/Notice.svelte';
  import Button from '../../ui/Button.svelte';
  import Select from '../../ui/Select.svelte';
  import { storiesApi } from '../api/stories.ts';
  import type { Answering } from '../room/answering.svelte.ts';
  import type { Flow } from '../room/flow.svelte.ts';
  import { recallText } from '#messages';
  import { recallApi } from './api.ts';

  interface Props {
    flow: Flow;
    answering: Answering;
    question: { question_id: Id; text: string };
    // What stands here for a question without a story.
    children: Snippet;
  }
  let { flow, answering, question, children }: Props = $props();
  const s = recallText.before;
  // A title is often the story's first fact, whose figures are to be recalled.
  const FIGURES = /\d+(?:[.,]\d+)*/g;
  const { loader } = untrack(() => flow);

  let stories = $state.raw<Schemas['Story'][]>([]);
  let isListed = $state(false);
  let isLoaded = $state(!loader.review?.can_tell);
  let isChoosing = $state(false);
  let busy = $state(false);
  let problem = $state('');

  let telling = $derived(flow.tellingFor(question.question_id));
  let isBegun = $derived(answering.text !== '' || answering.listening.phase !== 'off');
  let isOnRequest = $derived(loader.review?.tells_on_request);
  let isDeleted = $derived(isListed && stories.every(({ id }) => id !== telling?.story_id));
  let others = $derived(stories.filter(({ id }) => id !== telling?.story_id));
  let options = $derived([
    { value: '', label: s.choose },
    ...others.map(({ id, title }) => ({ value: id, label: title })),
  ]);

  async function tell(story_id: Id, from_memory: boolean | null = null): Promise<void> {
    busy = true;
    problem = '';
    try {
      const choice = { story_id, from_memory };
      await loader.change((id) => recallApi.tell(id, question.question_id, choice));
      answering.startWith('');
      isChoosing = false;
    } catch (error) {
      problem = saying(error);
    }
    busy = false;
  }

  async function load(): Promise<void> {
    try {
      const [all] = await Promise.all([storiesApi.all(), loader.refresh()]);
      stories = all.filter(({ facts }) => facts.length > 0);
      isListed = true;
    } catch (error) {
      problem = saying(error);
    }

    // The story was built or chosen after the practice began.
    const job = loader.review?.job_ad_id;
    const chosen = stories.find(
      ({ questions, job_id }) =>
        questions.some(({ text }) => text === question.text) && (!job_id || job_id === job),
    );
    if (chosen && !telling && !isBegun && !isOnRequest) await tell(chosen.id);
    isLoaded = true;
  }

  onMount(() => {
    if (!isLoaded) void load();
  });
</script>

{#snippet choice(label: string)}
  {#if isChoosing}
    <Select name="story" {label} hideLabel value="" {options} onchange={(id) => id && tell(id)} />
  {:else if others.length > 0}
    <Button variant="quiet" onclick={() => (isChoosing = true)}>{label}</Button>
  {/if}
{/snippet}

{#if telling}
  {const { story_id, title, from_memory, cues } = $derived(telling)}
  <aside aria-labelledby="story" data-telling>
    <div>
      <p class="eyebrow">{from_memory ? s.fromMemory : s.withCues}</p>
      <h3 id="story"><bdi>{from_memory ? title.replace(FIGURES, '…') : title}</bdi></h3>
    </div>
    {#if cues.length > 0}
      <ol>
        {#each cues as cue, index (index)}<li dir="auto">{cue}</li>{/each}
      </ol>
    {/if}
    <div class="row">
      <!-- Hiding them half-way would not make it a telling from memory. -->
      {#if !isDeleted && (from_memory || !isBegun)}
        <Button {busy} onclick={() => tell(story_id, !from_memory)}>
          {from_memory ? s.showCues : s.hideCues}
        </Button>
      {/if}
      {@render choice(s.another)}
    </div>
  </aside>
{:else if isLoaded}
  {@render children()}
  {#if others.length > 0}<div class="row">{@render choice(s.tellOne)}</div>{/if}
{/if}
{#if isOnRequest && (telling || isChoosing)}<p class="small soft">{s.inAssignment}</p>{/if}
{#if problem}<Notice kind="bad" text={problem} />{/if}

<style>
  aside {
    display: flex;
    flex-direction: column;
    gap: var(--s3);
    padding: var(--s4);
    border-radius: var(--round-big);
    background: var(--sunken);
    overflow-wrap: anywhere;
  }
  h3 {
    font-size: 1rem;
    letter-spacing: 0;
  }
  ol {
    columns: 16rem;
    padding: 0;
    font-size: 1rem;
    line-height: 1.6;
    list-style: decimal inside;
  }
  li {
    break-inside: avoid;
  }
  li::marker {
    color: var(--ink-soft);
  }
</style>
