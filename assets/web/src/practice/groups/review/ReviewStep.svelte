<!-- One answer of a hand-in, or the whole of it, with its comments and the comment box. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { sayingFailed } from '../../../api/client.ts';
  import { register } from '../../../commands.svelte.ts';
  import { onChange } from '../../questions/onChange.svelte.ts';
  import { recentWeekday } from '../../start/recentDay.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Button from '../../../ui/Button.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import type { Answer, Comment, HandIn } from '../api.ts';
  import { outcomeText, panelText as s, t } from '#messages';
  import AskedAs from '../member/AskedAs.svelte';
  import { withCurrentGrade } from '../member/grades.ts';
  import CommentBox from './CommentBox.svelte';
  import EarlierAnswer from './EarlierAnswer.svelte';
  import ModelFeedback from './ModelFeedback.svelte';
  import Passage from './Passage.svelte';
  import ReviewComment from './ReviewComment.svelte';
  import { SavedComments } from './saved.ts';
  import { commentsOn, commentsOnReplaced, practiceOf, type Step } from './steps.ts';
  import {
    contentOf,
    keyOf,
    type Target,
    type Unsaved,
    type UnsavedComments,
  } from './unsaved.svelte.ts';

  interface Props {
    handIn: HandIn;
    // Without one, the whole hand-in is shown.
    step: Step | undefined;
    at: number;
    unsaved: UnsavedComments;
    readonly: boolean;
  }
  let { handIn, step, at, unsaved, readonly }: Props = $props();
  const saved = new SavedComments();
  let answer = $derived(step?.latest?.answer);
  let answerId = $derived(answer?.answer_id ?? null);
  let key = $derived(keyOf(practiceOf(step, handIn), answerId));
  let typed: Unsaved = $derived(
    unsaved.get(key) ?? { answer_id: answerId, from: null, to: null, text: '', band: null },
  );
  let comments = $derived(
    commentsOn(answer, handIn).filter(({ id }) => readonly || id !== typed.id),
  );
  let outdated = $derived(commentsOnReplaced(handIn));
  // The answer or reply in which words are being chosen.
  let picking = $state<string | null>(null);
  let box = $state<CommentBox>();
  let reading = $state<HTMLElement>();
  const onchange = (change: Partial<Unsaved>): void => unsaved.set(key, { ...typed, ...change });
  const onpick = (): void => void (picking = readonly ? null : typed.answer_id);

  // Leaving an answer in any way saves what was typed on it.
  $effect(() => {
    const shown = key;
    return () => void save(shown);
  });
  onChange(
    () => [at, answerId],
    () => {
      picking = null;
      reading?.scrollTo(0, 0);
    },
  );
  // Below a long answer, a new comment would be out of sight.
  let seen = { at: -1, count: 0 };
  $effect(() => {
    if (seen.at === at && comments.length > seen.count) {
      reading
        ?.querySelector(`[data-comment="${comments.at(-1)?.id}"]`)
        ?.scrollIntoView({ block: 'nearest' });
    }
    seen = { at, count: comments.length };
  });
  onMount(() => {
    if (unsaved.isTyping) focus();
    return register([
      { id: 'review-comment', label: s.keys.comment, keys: ['c'], run: focus },
      { id: 'review-words', label: s.chooseWords, keys: ['w'], run: onpick },
      { id: 'review-overrule', label: s.overrule, keys: ['o'], run: () => void box?.overrule() },
    ]);
  });

  export function focus(): void {
    picking = null;
    box?.focus();
  }
  export async function save(which = key): Promise<boolean> {
    try {
      await unsaved.save(which);
      return true;
    } catch (error) {
      toast.fail(sayingFailed(error, (why) => s.notSaved({ why })));
      return false;
    }
  }
  function onsave(): void {
    if (typed.band && !typed.text.trim()) toast.fail(s.needsReason);
    else void save();
  }
  // A reply has no grade, and a draft stays with its answer, so either ends the current comment.
  async function onselect(target: Target): Promise<void> {
    if (readonly) return;
    if (target.answer_id === typed.answer_id || !(typed.band || typed.id)) onchange(target);
    else if (await save()) unsaved.set(key, { ...target, text: '', band: null });
  }
  function onReply(answer_id: string): void {
    void onselect({ answer_id, from: null, to: null });
    focus();
  }
  function ondiscard(): void {
    const [which, comment] = [key, typed];
    unsaved.set(which, null);
    if (comment.id) return;
    toast.show(s.discarded, async () => {
      await unsaved.save(which);
      unsaved.set(which, comment);
    });
  }
  async function edit(comment: Comment): Promise<void> {
    const which = key;
    if (await save())
      unsaved.set(which, {
        ...contentOf(comment),
        id: comment.id,
        practice: comment.interview_id,
        seen: contentOf(comment),
      });
    focus();
  }
  function onchanged(): void {
    unsaved.revision += 1;
    (box ?? reading)?.focus();
  }
</script>

{#snippet passage(id: string, text: string)}
  <Passage {id} {text} {comments} {typed} picking={picking === id} {onselect} ondone={focus} />
{/snippet}

{#snippet card(comment: Comment, about?: Answer)}
  <ReviewComment
    isOnReply={!!about && comment.answer_id !== about.answer_id}
    onedit={comments.includes(comment) ? () => edit(comment) : null}
    comment={withCurrentGrade(comment, handIn.all_comments)}
    {saved}
    {readonly}
    {onchanged}
  />
{/snippet}

<!-- It scrolls, so the keyboard must reach it. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  class="stack reading"
  id="review-text"
  role="group"
  aria-labelledby="review-question"
  tabindex="0"
  bind:this={reading}
>
  <h3 id="review-question" dir="auto">{step?.question ?? s.whole}</h3>
  <div class="versions">
    <div class="stack latest">
      {#if step?.latest && step.earlier}
        <h4 class="small">{s.latestAnswer({ day: recentWeekday(step.latest.handed_in_at) })}</h4>
      {/if}
      {#if step?.unchanged}
        <div><Badge tone="warn">{outcomeText.unchanged}</Badge></div>
      {:else if step?.redo && !step.waiting}
        <div><Badge tone="warn">{outcomeText.states.redo}</Badge></div>
      {:else if answer && !step?.waiting && handIn.status.waiting > 0}<div>
          <Badge tone="good">{s.reviewed}</Badge>
        </div>{/if}
      {#if step}<AskedAs asked={answer?.question} current={step.question} />{/if}
      {#if answer}
        {@render passage(answer.answer_id, answer.text)}
        {#if answer.follow_up}
          {const { question, answer_id, text } = $derived(answer.follow_up)}
          <h4>
            <span class="soft">{t.labelled({ label: s.followUp, value: '' })}</span>
            {question}
          </h4>
          {#if answer_id && text}
            {@render passage(answer_id, text)}
            {#if !readonly}<div>
                <Button variant="quiet" onclick={() => onReply(answer_id)}>{s.onReply}</Button>
              </div>{/if}
          {:else}<p class="soft">{s.noReply}</p>{/if}
        {/if}
        <ModelFeedback {answer} />
      {:else if step}
        <p class="soft">{s.unanswered}</p>
        {#if comments.length > 0}<h4>{s.whole}</h4>{/if}
      {:else}
        <ol class="stack tight">
          {#each handIn.questions as one, index (index)}
            <li>
              {one.question}
              <p class="small soft">
                {one.latest
                  ? s.comments({ count: commentsOn(one.latest.answer, handIn).length })
                  : s.unanswered}
              </p>
            </li>
          {/each}
        </ol>
      {/if}
      {#each comments as comment (comment.id)}{@render card(comment, answer)}{/each}
      {#if !step && outdated.length > 0}
        <h4>{s.onReplaced}</h4>
        {#each outdated as comment (comment.id)}{@render card(comment)}{/each}
      {/if}
    </div>
    {#if step?.earlier}
      <EarlierAnswer
        earlier={step.earlier}
        question={step.question}
        comments={commentsOn(step.earlier.answer, handIn)}
        {card}
      />
    {/if}
  </div>
</div>
{#if !readonly}
  <CommentBox bind:this={box} {saved} {answer} {typed} {onchange} {onsave} {ondiscard} {onpick} />
{/if}

<style>
  .reading {
    position: relative;
    gap: var(--s3);
    overflow-wrap: anywhere;
  }
  .versions {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    gap: var(--s3) var(--s5);
  }
  .latest {
    gap: var(--s2);
  }
  h3,
  h4 {
    line-height: 1.4;
    text-wrap: pretty;
  }
  @media screen and (min-width: 70rem) {
    .reading {
      min-height: 4rem;
      margin-inline: calc(-1 * var(--s2));
      padding: var(--s1) var(--s2);
      overflow-y: auto;
      overscroll-behavior: contain;
      /* A shadow shows that more follows. At the end, the first layer covers it. */
      background:
        linear-gradient(var(--paper), var(--paper)) bottom / 100% 1rem no-repeat local,
        linear-gradient(transparent, var(--edge-soft)) bottom / 100% 0.75rem no-repeat;
    }
  }
  @media (min-width: 78rem) {
    .versions {
      grid-auto-flow: column;
    }
  }
</style>
