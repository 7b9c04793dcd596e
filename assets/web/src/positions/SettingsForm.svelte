<!-- Title of a position, and what happens with the candidates' data. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { Position } from '../api/hiring.ts';
  import { pipeline } from '../api/pipeline.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import Field from '../parts/Field.svelte';
  import { Form, needed } from '../parts/form.svelte.ts';
  import FormTrouble from '../parts/FormTrouble.svelte';
  import { positions as s } from '../strings/positions.ts';
  import { t } from '../strings.ts';
  import { isChanged, textOf, wholeNumber } from './position.ts';

  interface Props {
    position: Position;
    onsaved: (position: Position) => void;
    // What somebody else has saved meanwhile.
    onmeanwhile: (position: Position) => void;
    oncancel: () => void;
  }
  let { position, onsaved, onmeanwhile, oncancel }: Props = $props();
  const form = new Form();
  const PARTS = ['title', 'asks_demographics', 'retention_days'] as const;
  // As whoever writes has seen it.
  let before = untrack(() => textOf(position));
  let text = $state(untrack(() => textOf(position)));
  let days = $state(untrack(() => String(position.retention_days ?? '')));
  let first = $state<HTMLElement>();

  let badDays = $derived(
    days.trim() === '' || wholeNumber(days) ? undefined : s.settings.badDays,
  );
  onMount(() => first?.focus());

  async function save(): Promise<void> {
    const now = await pipeline.position(position.id);
    if (isChanged(before, now, PARTS)) {
      before = textOf(now);
      onmeanwhile(now);
      throw new Error(s.meanwhile);
    }
    const { title, asks_demographics } = text;
    const wanted = { title, asks_demographics, retention_days: wholeNumber(days) };
    const saved = await pipeline.save(position.id, textOf({ ...now, ...wanted }));
    announce(s.settings.saved);
    onsaved(saved);
  }
</script>

<form
  class="stack"
  novalidate
  onsubmit={(event) =>
    form.submit(event, { title: needed(text.title), retention_days: badDays }, save)}
>
  <FormTrouble {form} />
  <Field name="title" label={s.fresh.name} error={form.errors['title']}>
    {#snippet children(wiring)}
      <input
        {...wiring}
        class="input"
        autocomplete="off"
        bind:this={first}
        bind:value={text.title}
      />
    {/snippet}
  </Field>
  <Field
    name="retention_days"
    label={s.settings.retention}
    about={s.settings.retentionAbout}
    error={form.errors['retention_days']}
  >
    {#snippet children(wiring)}
      <input
        {...wiring}
        class="input days"
        inputmode="numeric"
        autocomplete="off"
        bind:value={days}
      />
    {/snippet}
  </Field>
  <div>
    <label class="choice">
      <input
        type="checkbox"
        name="asks_demographics"
        aria-describedby="asks-about"
        bind:checked={text.asks_demographics}
      />
      {s.settings.asks}
    </label>
    <p class="small soft" id="asks-about">{s.settings.asksAbout}</p>
  </div>
  <div class="row end">
    <button class="button" type="button" onclick={oncancel}>{t.cancel}</button>
    <button class="button" type="submit" aria-disabled={form.busy}>{s.settings.save}</button>
  </div>
</form>

<style>
  .days {
    max-width: 8rem;
  }
  .end {
    justify-content: flex-end;
  }
</style>
