<!-- The box in which a coach writes a comment, with the words and the grade that go with it. -->
<script lang="ts">
  import Highlighter from '@lucide/svelte/icons/highlighter';
  import X from '@lucide/svelte/icons/x';
  import { tick } from 'svelte';
  import { panelText as s, reviewText } from '#messages';
  import Button from '../../../ui/Button.svelte';
  import Select from '../../../ui/Select.svelte';
  import type { Answer } from '../api.ts';
  import Reuse from './Reuse.svelte';
  import type { SavedComments } from './saved.ts';
  import type { Unsaved } from './unsaved.svelte.ts';

  interface Props {
    // Without one, the comment is on the whole hand-in.
    answer: Answer | undefined;
    typed: Unsaved;
    saved: SavedComments;
    onchange: (change: Partial<Unsaved>) => void;
    onsave: () => void;
    ondiscard: () => void;
    onpick: () => void;
  }
  let { answer, typed, saved, onchange, onsave, ondiscard, onpick }: Props = $props();
  const BANDS = ['', 'strong', 'good', 'developing', 'rethink'] as const;
  const options = BANDS.map((value) => ({
    value,
    label: value ? reviewText.bands[value] : s.noGrade,
  }));
  let root = $state<HTMLElement>();
  // The answer whose grade is being chosen.
  let grading = $state<string | null>(null);
  let isOnReply = $derived(!!answer && typed.answer_id !== answer.answer_id);
  let showsGrade = $derived(!!typed.band || (!!answer && grading === typed.answer_id));
  let words = $derived(
    Array.from((isOnReply ? answer?.follow_up?.text : answer?.text) ?? '')
      .slice(typed.from ?? 0, typed.to ?? 0)
      .join(''),
  );
  let prompt = $derived(isOnReply ? s.onReply : answer ? s.onAnswer : s.onWhole);

  export function focus(): void {
    root?.querySelector('textarea')?.focus();
  }
  export async function overrule(): Promise<void> {
    if (!answer || isOnReply) return;
    grading = answer.answer_id;
    await tick();
    root?.querySelector('select')?.focus();
  }
  function change(fields: Partial<Unsaved>): void {
    onchange(fields);
    focus();
  }
  function finish(action: () => void): void {
    grading = null;
    action();
    focus();
  }
</script>

<div class="stack tight" bind:this={root}>
  {#if words || isOnReply}
    <div class="target small soft">
      <p id="comment-target">{words ? s.aboutWords({ words }) : s.aboutReply}</p>
      <Button
        variant="quiet"
        aria-label={s.clearWords}
        onclick={() => change({ answer_id: answer?.answer_id ?? null, from: null, to: null })}
      >
        <X />
      </Button>
    </div>
  {/if}
  {#if showsGrade}
    <Select
      name="band"
      label={s.grade}
      about={s.gradeAbout}
      {options}
      bind:value={() => typed.band ?? '', (band) => onchange({ band: band || null })}
    />
  {/if}
  <textarea
    class="input"
    rows="2"
    dir="auto"
    aria-label={s.comment}
    aria-describedby={words || isOnReply ? 'comment-target' : 'review-name review-question'}
    placeholder={words ? s.onWords : prompt}
    bind:value={() => typed.text, (text) => onchange({ text })}></textarea>
  <div class="row">
    {#if typed.text || typed.band || typed.id}
      <Button onclick={() => finish(onsave)}>{s.save}</Button>
      <Button variant="quiet" onclick={() => finish(ondiscard)}>
        {typed.id ? s.cancel : s.discard}
      </Button>
    {/if}
    {#if answer}
      <Button variant="quiet" onclick={onpick}><Highlighter />{s.chooseWords}</Button>
      {#if !showsGrade && !isOnReply}<Button variant="quiet" onclick={overrule}>
          {s.overrule}
        </Button>{/if}
    {/if}
  </div>
  <Reuse typed={typed.text} {saved} onchoose={(text) => change({ text })} />
</div>

<style>
  textarea {
    min-height: 2.5rem;
    max-height: 9rem;
    field-sizing: content;
    scroll-margin-block-end: 10rem;
  }
  .row {
    gap: var(--s2);
  }
  .target {
    display: flex;
    align-items: center;
    justify-content: space-between;
  }
  p {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
