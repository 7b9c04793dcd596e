<!-- Chooses the person whose something is. Whoever is known to have had to do with it stands first. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { api } from '../shared/api/admin.ts';
  import type { Person, Unowned } from '../api/types.ts';
  import { Form } from '../parts/form.svelte.ts';
  import FormTrouble from '../parts/FormTrouble.svelte';
  import { operation, t } from '#messages';
  import { Act } from './act.svelte.ts';
  import Fault from './Fault.svelte';
  import { matcher } from '../lib/search.ts';

  interface Props {
    of: Unowned;
    ongiven: (person: Person) => void;
    oncancel: () => void;
  }
  let { of, ongiven, oncancel }: Props = $props();
  const s = operation.unowned;
  const uid = $props.id();
  // So many are seen at a glance; the search finds the others.
  const FEW = 6;
  const form = new Form();
  const reading = new Act();
  let people = $state.raw<readonly Person[]>([]);
  let known = $state(false);
  let isLeft = false;
  let search = $state('');
  let chosen = $state('');

  async function read(): Promise<void> {
    const isRead = await reading.run(async () => {
      const likely = of.probably ? [await api.person(of.probably)] : [];
      people = likely;
      let cursor: string | undefined;
      do {
        const page = await api.people(cursor);
        const others = page.items.filter(({ id, role }) => id !== of.probably && role !== 'service');
        people = [...people, ...others];
        cursor = page.next ?? undefined;
      } while (cursor && !isLeft);
    });
    known = isRead;
  }
  onMount(() => {
    void read();
    return () => (isLeft = true);
  });

  let found = $derived(
    people.filter(({ display_name, email }) =>
      matcher(search)(`${display_name} ${email}`),
    ),
  );
  // Who is chosen stays in sight whatever is searched for.
  let shown = $derived([
    ...people.filter(({ id }) => id === chosen && !found.slice(0, FEW).some((one) => one.id === id)),
    ...found.slice(0, FEW),
  ]);

  async function give(): Promise<void> {
    const person = people.find(({ id }) => id === chosen);
    if (!person) return;
    await api.giveTo(of.id, person.id);
    ongiven(person);
  }
</script>

<form
  class="stack"
  novalidate
  onsubmit={(event) => form.submit(event, { person_id: chosen ? undefined : s.choose }, give)}
>
  <FormTrouble {form} />
  <div class="stack tight">
    <label for="search-{uid}">{s.search}</label>
    <!-- Enter would send the whole form from here. -->
    <input
      class="input"
      id="search-{uid}"
      type="search"
      autocomplete="off"
      aria-invalid={form.errors['person_id'] ? 'true' : undefined}
      aria-describedby={form.errors['person_id'] ? `error-${uid}` : undefined}
      bind:value={search}
      onkeydown={(event) => event.key === 'Enter' && event.preventDefault()}
    />
  </div>
  <fieldset>
    <legend>{s.people}</legend>
    {#each shown as person (person.id)}
      <label class="choice">
        <input
          type="radio"
          name="person_id"
          value={person.id}
          bind:group={chosen}
        />
        <span>
          {person.display_name} <span class="small soft">{person.email}</span>
          {#if person.id === of.probably}<span class="badge">{s.probably}</span>{/if}
        </span>
      </label>
    {/each}
    {#if !known && !reading.trouble}
      <p class="small soft" role="status">{t.loading}</p>
    {:else if found.length === 0}
      <p class="small soft" role="status">{s.nobody}</p>
    {:else if found.length > FEW}
      <p class="small soft">{s.more({ n: found.length - FEW })}</p>
    {/if}
    {#if form.errors['person_id']}
      <p class="error" id="error-{uid}"><span aria-hidden="true">▲</span> {form.errors['person_id']}</p>
    {/if}
  </fieldset>
  {#if reading.trouble}
    <Fault trouble={reading.trouble} />
    <div><button class="button" type="button" onclick={read}>{t.retry}</button></div>
  {/if}
  <div class="row acts">
    <button class="button" type="button" onclick={oncancel}>{t.cancel}</button>
    <button class="button primary" type="submit" aria-disabled={form.busy}>{s.save}</button>
  </div>
</form>

<style>
  label,
  legend {
    font-weight: 560;
  }
  .choice {
    font-weight: 400;
    overflow-wrap: anywhere;
  }
  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  .error {
    color: var(--bad);
    font-size: var(--small);
    font-weight: 530;
  }
  .acts {
    justify-content: flex-end;
  }
</style>
