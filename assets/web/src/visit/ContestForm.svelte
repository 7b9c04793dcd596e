<!-- A candidate says that something in their words is wrong: which of them, and what. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Contest } from '../api/hiring.ts';
  import { visitApi } from '../interview/api/visit.ts';
  import Field from '../parts/Field.svelte';
  import { Form, needed } from '../parts/form.svelte.ts';
  import FormTrouble from '../parts/FormTrouble.svelte';
  import Modal from '../parts/Modal.svelte';
  import { t, visit } from '#messages';
  import { type KeptLine, parts as partsOf } from './kept.ts';

  interface Props {
    id: string;
    // What was said in one go; null: closed.
    lines: readonly KeptLine[] | null;
    // What is selected on the page, wherever that is.
    selected: string;
    onsent: (contest: Contest) => void;
    onclose: () => void;
  }
  let { id, lines, selected, onsent, onclose }: Props = $props();
  const s = visit.after;
  const form = new Form();

  let open = $state(false);
  let parts = $derived(partsOf(lines ?? [], selected));
  let first = $derived(lines?.[0]);
  // A whole line can be wrong. Of several, each has to be pointed at by itself.
  let single = $derived(lines?.length === 1);
  // The place of a part among those to choose from; 'all' for the line.
  let chosen = $state('');
  let text = $state('');

  $effect(() => {
    open = lines !== null;
    if (!lines) return;
    const own = selected.trim();
    untrack(() => {
      [form.errors, form.problem] = [{}, null];
      [text, chosen] = ['', own !== '' && parts[0]?.text === own ? '0' : single ? 'all' : ''];
    });
  });

  async function send(): Promise<void> {
    const part = chosen === 'all' ? first : parts[Number(chosen)];
    if (!part) return;
    onsent(await visitApi.contest(id, { seq: part.seq, passage: part.text, text: text.trim() }));
  }
</script>

<Modal bind:open title={s.wrong} {onclose}>
  <form
    id="contest"
    class="stack"
    novalidate
    onsubmit={(event) =>
      form.submit(event, { passage: needed(chosen), text: needed(text) }, send)}
  >
    <FormTrouble {form} />
    {#if parts.length > 0}
      <fieldset
        role="radiogroup"
        tabindex="-1"
        aria-invalid={form.errors['passage'] ? 'true' : undefined}
      >
        <legend>{s.which}</legend>
        {#if single}
          <label class="choice">
            <input type="radio" name="passage" value="all" bind:group={chosen} />
            {s.all}
          </label>
        {/if}
        {#each parts as part, n}
          <label class="choice">
            <input type="radio" name="passage" value={`${n}`} bind:group={chosen} />
            <span>{t.quoted({ text: part.text })}</span>
          </label>
        {/each}
        {#if form.errors['passage']}<p class="bad small">{form.errors['passage']}</p>{/if}
      </fieldset>
    {:else}
      <blockquote>{first?.text}</blockquote>
    {/if}
    <Field name="text" label={s.what} about={s.whatAbout} error={form.errors['text']}>
      {#snippet children(wiring)}
        <textarea {...wiring} class="input" rows="3" bind:value={text}></textarea>
      {/snippet}
    </Field>
  </form>
  {#snippet acts()}
    <button class="button" type="button" onclick={onclose}>{t.cancel}</button>
    <button class="button primary" type="submit" form="contest" aria-disabled={form.busy}
      >{form.busy ? s.sending : s.send}</button
    >
  {/snippet}
</Modal>

<style>
  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0;
    font-weight: 560;
  }
  .bad {
    color: var(--bad);
    font-weight: 530;
  }
  .choice span {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .choice input {
    flex: none;
  }
  blockquote {
    padding-inline-start: 1rem;
    border-inline-start: 3px solid var(--line);
    overflow-wrap: anywhere;
  }
</style>
