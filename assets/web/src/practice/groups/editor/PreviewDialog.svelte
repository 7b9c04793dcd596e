<!-- An assignment as a member sees it before they start. It need not be saved. -->
<script lang="ts">
  import { assignmentEditorText as s, memberText } from '#messages';
  import { dateTime } from '../../../formats.ts';
  import Modal from '../../../parts/Modal.svelte';
  import type { Assignment } from '../api.ts';
  import AssignmentBrief from '../member/AssignmentBrief.svelte';

  interface Props {
    assignment: Pick<Assignment, 'title' | 'note' | 'ad' | 'style' | 'questions' | 'due_at'>;
    onclose: () => void;
  }
  let { assignment, onclose }: Props = $props();
  let { title, note, ad, style, questions, due_at } = $derived(assignment);
</script>

<Modal open wide title={s.previewTitle} {onclose}>
  <div class="stack">
    <div>
      {#if title.trim()}<h3>{title}</h3>{/if}
      <p class="soft">
        {memberText.size({ count: questions.length, isMock: style === 'mock' })}
        {#if due_at}· {memberText.due({ when: dateTime(due_at) })}{/if}
      </p>
    </div>
    <AssignmentBrief note={note.trim()} ad={ad?.trim() || null} />
    <ol aria-label={s.questions}>
      {#each questions as question, at (at)}<li>{question}</li>{/each}
    </ol>
  </div>
</Modal>

<style>
  h3 {
    font-size: 1.25rem;
    overflow-wrap: anywhere;
  }
  ol {
    margin: 0;
    padding-inline-start: 1.75rem;
    font-size: 1rem;
    list-style: decimal;
    overflow-wrap: anywhere;
  }
  li {
    padding-block: var(--s2);
  }
</style>
