<!-- A likely question: why it is likely, the story that answers it, and the next step. -->
<script lang="ts">
  import { saying } from '../../api/client.ts';
  import { capitalised } from '../../formats.ts';
  import { session } from '../../session.svelte.ts';
  import ActionMenu, { type Action } from '../../ui/ActionMenu.svelte';
  import Button from '../../ui/Button.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { practiceOf } from '../api/questions.ts';
  import { storiesApi, type StoryName } from '../api/stories.ts';
  import { startFrom } from '../questions/begin.ts';
  import Result from '../questions/Result.svelte';
  import RecallBadge from '../recall/RecallBadge.svelte';
  import { quotesLine } from '../room/quotedLine.ts';
  import { Starter } from '../start/starter.svelte.ts';
  import { buildUrl, storyUrl } from '../stories/address.ts';
  import { unfinishedOf } from '../stories/build/unfinished.ts';
  import { likelyText as s, questionsText, storiesText } from '#messages';
  import type { Likely } from './likely.ts';

  interface Props {
    job: string;
    item: Likely;
    // What the job's rounds say about it.
    note: string;
    // Shown in place of a story until an upgrade is finalized.
    evidence: string | null | undefined;
    // Those that change the list.
    edits: Action[];
    onchoose: () => void;
    // It also runs after an undo.
    onchosen: () => Promise<void>;
  }
  let { job, item, note, evidence, edits, onchoose, onchosen }: Props = $props();
  const uid = $props.id();
  const starter = new Starter();
  const hasStories = session.me?.stories === true;

  let { id, name, text, quote, story, chosen_for, suggestion, cv_line, listed } = $derived(item);
  let wantsStory = $derived(hasStories && !item.needs_no_story);
  let isBegun = $derived(unfinishedOf(id, job).read() !== null);
  let offered = $derived(isBegun ? null : suggestion);
  let build = $derived(buildUrl({ question: id, job }));
  let actions = $derived.by((): Action[] => {
    if (!hasStories) return edits;

    const choose = { label: story ? storiesText.chooseOther : storiesText.choose, run: onchoose };
    if (story) return [choose, ...edits];
    if (!wantsStory) return edits;

    const builds = offered ? [{ label: storiesText.build, href: build }] : [];
    return [...builds, choose, { label: s.answerWithout, run: () => void answer() }, ...edits];
  });

  async function accept({ id: story_id, title }: StoryName): Promise<void> {
    // The row may show another question by the time of an undo.
    const question = id;

    try {
      const before = await storiesApi.ofQuestion(question, job);
      await storiesApi.choose(question, story_id, job).then(onchosen);
      const undo = () => storiesApi.chooseAsBefore(question, before, job).then(onchosen);
      toast.show(storiesText.picker.chosen({ title }), undo);
    } catch (error) {
      toast.fail(saying(error));
    }
  }

  async function answer(): Promise<void> {
    await starter.start(id, () => startFrom(`/jobs/${job}`, practiceOf([item], job)));
    if (starter.problem) toast.fail(starter.problem);
  }
</script>

<tr>
  <th scope="row" id={uid}>
    <p class="name" dir="auto" lang={name ? 'en' : undefined}>{name ?? text}</p>
    {#if name}<p class="question small soft" lang="en">{text}</p>{/if}
    {#if quote && !quotesLine(text, quote)}
      <p class="small soft">{s.inAd({ line: capitalised(quote.replaceAll('**', '')) })}</p>
    {/if}
    {#if note}<p class="small soft">{note}</p>{/if}
  </th>
  <td class={['story', { none: !story && !suggestion && !cv_line && !evidence }]}>
    {#if story}
      <a href={storyUrl(story.id, job)}><bdi>{story.title}</bdi></a>
      {#if chosen_for}<p class="small soft">{s.chosenFor({ name: chosen_for })}</p>{/if}
    {:else if suggestion}
      <p class="soft">{s.couldFit({ title: suggestion.title })}</p>
    {:else if item.needs_no_story}
      <p class="soft">{s.needsNone}</p>
    {:else if hasStories}
      <p class="soft">{cv_line ? s.noneFromCv({ line: cv_line }) : s.none}</p>
    {:else if evidence}
      <p dir="auto">{evidence}</p>
    {/if}
  </td>
  <td class="memory">
    {#if story}
      <RecallBadge recall={item.recall} />
    {:else if listed.best_result}
      <Result result={listed.best_result} ready={listed.ready} />
    {/if}
  </td>
  <td class="actions">
    <div>
      <!-- One button serves both, so that it keeps the focus when a suggestion is accepted. -->
      {#if story || !wantsStory || offered}
        <Button
          variant="quiet"
          aria-describedby={uid}
          busy={starter.pending === id}
          onclick={() => (offered ? accept(offered) : answer())}
        >
          {offered ? s.use : story ? storiesText.tell : questionsText.answer}
        </Button>
      {:else}
        <Button variant="quiet" aria-describedby={uid} href={build}>
          {isBegun ? storiesText.resume : storiesText.build}
        </Button>
      {/if}
      <ActionMenu name={storiesText.actionsOf({ title: name ?? text })} {actions} />
    </div>
  </td>
</tr>

<style>
  tr > * {
    padding-block: var(--s2);
    overflow-wrap: anywhere;
  }
  th {
    width: 48%;
    padding-inline: 0 var(--s5);
    color: var(--ink);
    font: inherit;
  }
  p {
    max-width: none;
  }
  .name {
    font-weight: 560;
  }
  .story {
    width: 30%;
  }
  .story p {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
  a {
    color: inherit;
  }
  a:not(:hover) {
    text-decoration: none;
  }
  .memory,
  .actions {
    white-space: nowrap;
  }
  .actions {
    padding-inline-end: 0;
  }
  .actions > div {
    display: flex;
    align-items: center;
    justify-content: flex-end;
  }
  .actions :global(.button.quiet) {
    border-color: transparent;
    background: none;
    color: var(--accent);
  }
  @media (max-width: 48rem) {
    tr {
      display: flex;
      flex-wrap: wrap;
      align-items: center;
      padding-block-start: var(--s3);
      border-block-start: 1px solid var(--line);
    }
    tr > :is(th, td) {
      width: auto;
      padding: 0;
      border: 0;
      white-space: normal;
    }
    th,
    .story {
      flex-basis: 100%;
    }
    .memory {
      margin-block: var(--s1);
    }
    .actions {
      margin-inline-start: auto;
    }
    .story:not(.none) {
      margin-block-start: var(--s2);
    }
    .none {
      display: none;
    }
    a:not(:hover) {
      text-decoration: underline;
    }
  }
</style>
