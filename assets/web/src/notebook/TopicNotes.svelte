<!-- The reader's notes on some questions, each under its question and editable. -->
<script lang="ts">
  import GrowingText from '../rating/GrowingText.svelte';
  import { notebook as notebookText } from '../strings/notebook.ts';
  import { scorecardText as s } from '../strings/scorecard.ts';
  import type { Notebook } from './notebook.svelte.ts';

  interface Props {
    notebook: Notebook;
    // A null id stands for the notes on the whole interview.
    topics: readonly { id: string | null; text: string }[];
  }
  let { notebook, topics }: Props = $props();
</script>

<div class="notes">
  {#each topics as { id, text } (id)}
    {@const own = notebook.own(id)}
    <div>
      <p class="question">
        <span title={text}>{text}</span>
        {#if own.shared}<strong>{s.sharedNote}</strong>{/if}
      </p>
      <GrowingText
        quiet
        aria-label={id === null ? text : s.notesOn(text)}
        placeholder={s.addNote}
        value={own.text}
        onwrite={(written) => notebook.edit(id, { text: written })}
      />
      {#if notebook.state(id) === 'refused'}
        <p class="small refused" role="alert">
          {notebookText.states.refused}: {notebook.refusal(id)}
        </p>
      {/if}
    </div>
  {/each}
</div>

<style>
  .notes {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--s1);
  }
  .question {
    display: flex;
    gap: var(--s2);
    color: var(--ink-soft);
    font-size: 0.75rem;
  }
  span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  div:focus-within > .question span {
    color: var(--ink);
  }
  strong {
    flex: none;
    font-weight: 560;
  }
  .refused {
    color: var(--warn);
  }
</style>
