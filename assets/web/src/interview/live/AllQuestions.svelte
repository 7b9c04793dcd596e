<!-- Every question: one of the interviewer's own, the planned ones, and those already asked. -->
<script lang="ts">
  import type { Id } from '../../api/types.ts';
  import { inKit } from '../../rating/plan.ts';
  import Asking from '../../room/Asking.svelte';
  import type { Room } from '../../room/room.svelte.ts';
  import { guide as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import type { Interviewer } from './interviewer.svelte.ts';
  import { inAskedOrder } from './rules.ts';

  interface Props {
    room: Room;
    interviewer: Interviewer;
    onopen: (question: Id) => void;
  }
  let { room, interviewer, onopen }: Props = $props();
  const uid = $props.id();
  let kit = $derived(interviewer.kit.value);
  // A follow-up shares the notes of its kit question.
  let asked = $derived(
    inAskedOrder(room.view.questions).filter(
      ({ question_id: id }) =>
        !kit?.kit || inKit(kit, id) || interviewer.notebook.questionIds.includes(id),
    ),
  );

  function skip(): void {
    room.skip();
    if (room.view.auto_ask) interviewer.page = 'question';
    else interviewer.next();
  }
</script>

<div class="stack">
  <Asking
    {room}
    draft={interviewer.ownQuestion}
    planned={interviewer.at.left}
    about={interviewer.about}
    sent={new Set(interviewer.sent)}
    onasked={() => (interviewer.page = 'question')}
  />
  {#if asked.length > 0}
    <h3 id="asked-{uid}">{s.all.asked}</h3>
    <ul class="stack" aria-labelledby="asked-{uid}">
      {#each asked as { question_id, text } (question_id)}
        <li>
          <p class="soft">{text}</p>
          <Button aria-label={s.all.notesOn({ text })} onclick={() => onopen(question_id)}>
            {s.all.notes}
          </Button>
        </li>
      {/each}
    </ul>
  {/if}
  <div class="row">
    {#if room.question}<Button onclick={skip}>{s.all.skip}</Button>{/if}
    <Button onclick={() => (interviewer.page = 'wrap-up')}>{s.wrapUp.button}</Button>
  </div>
</div>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: start;
    gap: var(--s3);
    overflow-wrap: anywhere;
  }
</style>
