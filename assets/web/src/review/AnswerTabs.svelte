<!-- The person's answer, and in further tabs the example and their previous attempt. -->
<script lang="ts">
  import type { ReviewedAnswer } from '../api/review.ts';
  import { reviewText as s } from '../strings/review.ts';
  import Listen from './Listen.svelte';
  import MarkedText from './MarkedText.svelte';
  import { highlights } from './marks.ts';

  interface Props {
    answer: ReviewedAnswer;
    previous: string | null;
    example: string | null;
    isOwn: boolean;
    explainsCode: boolean;
  }
  let { answer, previous, example, isOwn, explainsCode }: Props = $props();
  const uid = $props.id();

  let tabs = $derived(
    [
      { name: explainsCode ? s.code.explanation : isOwn ? s.yours : s.theirs, text: answer.text },
      { name: s.example, text: example },
      { name: s.previous, text: previous },
    ].filter((tab) => tab.text != null),
  );
  let chosen = $state('');
  let selected = $derived(Math.max(0, tabs.findIndex((tab) => tab.name === chosen)));
  let pace = $derived(answer.analysis?.signals['words_per_minute']?.value ?? null);
  const marks = (inFollowUp: boolean) => (answer.pending ? [] : highlights(answer, inFollowUp));

  function move(event: KeyboardEvent): void {
    const targets = { ArrowLeft: selected - 1, ArrowRight: selected + 1, Home: 0, End: -1 };
    if (!(event.key in targets)) return;
    event.preventDefault();
    chosen = tabs.at(targets[event.key as keyof typeof targets] % tabs.length)?.name ?? '';
    document.getElementById(`${uid}-${selected}`)?.focus();
  }
</script>

<div class="stack">
  <div class="tabs no-print" role="tablist" aria-label={s.tabs}>
    {#each tabs as tab, index (tab.name)}
      <button
        id="{uid}-{index}"
        type="button"
        role="tab"
        aria-selected={index === selected}
        aria-controls="{uid}-panel"
        tabindex={index === selected ? 0 : -1}
        onclick={() => (chosen = tab.name)}
        onkeydown={move}>{tab.name}</button
      >
    {/each}
  </div>
  <div
    class="stack"
    id="{uid}-panel"
    role="tabpanel"
    aria-labelledby="{uid}-{selected}"
    tabindex="0"
  >
    {#if selected === 0}
      <MarkedText text={answer.text} marks={marks(false)} />
      {#if isOwn}<Listen question={answer.question_id} {pace} />{/if}
      {#if answer.follow_up?.text}
        <div class="stack tight" data-follow-up>
          <p class="soft"><strong>{s.followUp}:</strong> {answer.follow_up.question}</p>
          <MarkedText text={answer.follow_up.text} marks={marks(true)} />
          {#if isOwn}<Listen question={answer.follow_up.question_id} />{/if}
        </div>
      {/if}
    {:else}
      <MarkedText text={tabs[selected]?.text ?? ''} />
    {/if}
  </div>
</div>

<style>
  .tabs {
    display: flex;
    gap: 1.125rem;
    border-block-end: 1px solid var(--line);
  }
  button {
    min-height: 2.75rem;
    margin-block-end: -1px;
    padding: 0;
    border: 0;
    border-block-end: 2px solid transparent;
    background: none;
    color: var(--ink-soft);
    font-size: 0.875rem;
    font-weight: 520;
    cursor: pointer;
  }
  [aria-selected='true'] {
    border-color: var(--accent);
    color: var(--ink);
  }
  strong {
    font-weight: 560;
  }
</style>
