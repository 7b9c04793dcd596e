<!-- Comments on a candidate, newest first, below the form for a new one. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { type Candidate, candidates } from '../api/candidates.ts';
  import { dateTime } from '../formats.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import Field from '../parts/Field.svelte';
  import { Form, needed } from '../parts/form.svelte.ts';
  import FormTrouble from '../parts/FormTrouble.svelte';
  import Notice from '../parts/Notice.svelte';
  import { session } from '../session.svelte.ts';
  import { candidateText } from '../strings/candidates.ts';
  import ConfirmDelete from './ConfirmDelete.svelte';

  let { candidate = $bindable() }: { candidate: Candidate } = $props();
  const s = candidateText.comments;
  const BYTES_MAX = 4000;
  const COMMENTS_MAX = 200;
  const form = new Form();

  let text = $state('');
  let deleting = $state.raw<Candidate['comments'][number] | null>(null);
  let box = $state<HTMLElement>();
  let hasSeveral = $derived(candidate.applications.length > 1);
  let shown = $derived(candidate.applications.find((one) => one.position_id === candidate.position_id));

  function check(): string | undefined {
    if (candidate.comments.length >= COMMENTS_MAX) return s.full;
    return new TextEncoder().encode(text).length > BYTES_MAX ? s.tooLong : needed(text);
  }

  async function add(): Promise<void> {
    candidate = await candidates.comment(candidate.id, text, candidate.position_id);
    text = '';
    announce(s.added);
  }

  async function remove(): Promise<void> {
    if (!deleting) return;
    const { id } = deleting;
    await candidates.deleteComment(candidate.id, id);
    candidate = { ...candidate, comments: candidate.comments.filter((one) => one.id !== id) };
    deleting = null;
    announce(s.removed);
    // The button that opened the dialog is gone.
    await tick();
    box?.focus();
  }
</script>

<section class="card stack" aria-labelledby="comments">
  <h2 id="comments">{s.title}</h2>
  <form class="stack tight" novalidate onsubmit={(event) => form.submit(event, { text: check() }, add)}>
    <FormTrouble {form} />
    <Field name="text" label={s.label} about={s.about(hasSeveral ? shown?.title : undefined)} error={form.errors['text']}>
      {#snippet children(wiring)}
        <textarea {...wiring} class="input" rows="2" bind:this={box} bind:value={text}></textarea>
      {/snippet}
    </Field>
    <p>
      <button class="button" type="submit" aria-disabled={form.busy}>
        {form.busy ? s.adding : s.add}
      </button>
    </p>
  </form>
  {#if candidate.comments_blind}<Notice text={s.blind} />{/if}
  {#if candidate.comments.length > 0}
    <ul class="stack">
      {#each candidate.comments as comment (comment.id)}
        {@const when = dateTime(comment.at)}
        {@const about = candidate.applications.find((one) => one.position_id === comment.position_id)}
        <li class="stack tight entry">
          <div class="row apart">
            <p>
              <strong>{comment.display_name}</strong>
              <span class="small soft">{when}{hasSeveral && about ? ` · ${about.title}` : ''}</span>
            </p>
            {#if comment.by === session.me?.id || session.me?.role === 'admin'}
              <button
                class="button small"
                type="button"
                aria-label={s.removeNamed(comment.display_name, when)}
                onclick={() => (deleting = comment)}>{s.remove}</button
              >
            {/if}
          </div>
          <p class="written" dir="auto">{comment.text}</p>
        </li>
      {/each}
    </ul>
  {/if}
</section>

<ConfirmDelete
  bind:open={() => deleting !== null, () => (deleting = null)}
  title={s.removeTitle}
  text={deleting?.text ?? ''}
  action={s.removeConfirm}
  {remove}
/>
