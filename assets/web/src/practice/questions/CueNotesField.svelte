<!-- The cue notes of one question, saved as they are typed. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { CueNotes } from '../api/questions.ts';
  import { questionsText as s } from '#messages';
  import { notesOf } from './notes.svelte.ts';

  let { question, stored }: { question: string; stored: CueNotes } = $props();
  const uid = $props.id();
  const notes = untrack(() => notesOf(question));

  $effect.pre(() => {
    const latest = stored;
    untrack(() => notes.receive(latest));
  });
  onDestroy(() => void notes.close());
</script>

<svelte:window ononline={() => notes.save()} />

<div class="notes">
  <div class="row apart">
    <label class="eyebrow" for={uid}>{s.notes}</label>
    <span class="small soft {notes.state}" role="status">{s.noteStates[notes.state]}</span>
  </div>
  <textarea
    id={uid}
    class="input"
    rows="3"
    dir="auto"
    placeholder={s.notesHint}
    bind:value={() => notes.text, (text) => notes.edit(text)}
    onblur={() => notes.save()}></textarea>
  {#if notes.problem}<p class="small refused" role="alert">{notes.problem}</p>{/if}
</div>

<style>
  .notes {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s1);
  }
  .row {
    row-gap: 0;
  }
  textarea {
    min-height: 4.75rem;
    field-sizing: content;
  }
  .waiting {
    color: var(--warn);
  }
  .refused {
    color: var(--bad);
  }
</style>
