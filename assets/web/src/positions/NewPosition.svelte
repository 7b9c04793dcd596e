<!-- A position in two answers: what it is called, and which kit it goes by. -->
<script lang="ts">
  import { saying } from '../api/client.ts';
  import { hiring, type WholeKit } from '../api/hiring.ts';
  import Field from '../parts/Field.svelte';
  import { Form, needed } from '../parts/form.svelte.ts';
  import FormTrouble from '../parts/FormTrouble.svelte';
  import Notice from '../parts/Notice.svelte';
  import { go } from '../router.svelte.ts';
  import { session } from '../session.svelte.ts';
  import { accessText } from '../strings/positionAccess.ts';
  import { positions as s } from '../strings/positions.ts';
  import { t } from '../strings.ts';
  import { minutesOf, newPosition } from './position.ts';

  let { onclose }: { onclose: () => void } = $props();
  const form = new Form();
  let kits = $state.raw<WholeKit[] | null>(null);
  let trouble = $state('');
  let title = $state('');
  let id = $state('');
  let restricted = $state(false);
  let kit = $derived(kits?.find((one) => one.id === id));

  async function read(): Promise<void> {
    trouble = '';
    try {
      const { items } = await hiring.kits();
      // Kits of one's own first: candidates have not practised with them.
      kits = items.sort(
        (a, b) => Number(a.practice) - Number(b.practice) || a.title.localeCompare(b.title),
      );
      const own = kits.filter((one) => !one.practice);
      if (own.length === 1) id = own[0]?.id ?? '';
    } catch (error) {
      trouble = saying(error);
    }
  }
  void read();

  async function create(): Promise<void> {
    if (!kit) return;
    const text = newPosition(title, kit, s.fresh.round, session.me?.id);
    const made = await hiring.addPosition({ ...text, restricted });
    go(`/positions/${made.id}`);
  }
</script>

{#if trouble}
  <Notice kind="bad" text={trouble}>
    <button class="button" type="button" onclick={read}>{t.retry}</button>
  </Notice>
{:else if !kits}
  <p class="soft" role="status">{t.loading}</p>
{:else if kits.length === 0}
  <p>{s.fresh.noKits}</p>
  <p><a class="button primary" href="/kits">{s.fresh.toKits}</a></p>
{:else}
  <form
    class="stack"
    novalidate
    onsubmit={(event) => form.submit(event, { title: needed(title), kit_id: needed(id) }, create)}
  >
    <FormTrouble {form} />
    <Field name="title" label={s.fresh.name} error={form.errors['title']}>
      {#snippet children(wiring)}
        <input {...wiring} class="input" autocomplete="off" maxlength="100" bind:value={title} />
      {/snippet}
    </Field>
    <Field name="kit_id" label={s.fresh.kit} error={form.errors['kit_id']}>
      {#snippet children(wiring)}
        <select {...wiring} class="input" bind:value={id}>
          <option value="">{s.fresh.choose}</option>
          {#each kits ?? [] as one (one.id)}<option value={one.id}>{one.title}</option>{/each}
        </select>
      {/snippet}
    </Field>
    <div class="small soft stack tight" role="status">
      {#if kit}
        <p>{s.fresh.result(minutesOf(kit), kit.competencies.length)}</p>
        {#if kit.practice}<p>{s.fresh.practice}</p>{/if}
      {/if}
    </div>
    <div>
      <label class="choice">
        <input type="checkbox" aria-describedby="new-restrict-about" bind:checked={restricted} />
        {accessText.restrict}
      </label>
      <p class="small soft" id="new-restrict-about">{accessText.restrictAbout}</p>
    </div>
    <div class="row end">
      <button class="button" type="button" onclick={onclose}>{t.cancel}</button>
      <button class="button primary" type="submit" aria-disabled={form.busy}
        >{form.busy ? s.fresh.creating : s.fresh.create}</button
      >
    </div>
  </form>
{/if}

<style>
  .end {
    justify-content: flex-end;
  }
</style>
