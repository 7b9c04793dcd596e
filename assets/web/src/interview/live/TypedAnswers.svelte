<!-- In the guide: the answers that were typed to the question on screen, or are being typed. -->
<script lang="ts">
  import type { Id } from '../../api/types.ts';
  import { guide as s } from '#messages';
  import type { Meeting } from './meeting.svelte.ts';
  import type { TypedAnswers } from './typed.svelte.ts';

  interface Props {
    meeting: Meeting;
    typed: TypedAnswers;
    // The question, and its open follow-up.
    questions: readonly (Id | null | undefined)[];
  }
  let { meeting, typed, questions }: Props = $props();
  let lines = $derived(typed.all.filter(({ question_id }) => questions.includes(question_id)));

  $effect(() => typed.see(lines));
</script>

{#each lines as { seq, by, text } (seq)}
  <div class="answer" data-typed>
    <p class="small soft">{s.typed.arrived({ name: meeting.nameOf(by ?? null) })}</p>
    <p class="words" dir="auto">{text}</p>
  </div>
{/each}
{#each meeting.room.typing as person (person)}
  <p class="small soft">{s.typed.typing({ name: meeting.nameOf(person) })}</p>
{/each}

<style>
  .answer {
    padding: var(--s2) var(--s3);
    border-radius: var(--round);
    background: var(--accent-soft);
  }
  .words {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
