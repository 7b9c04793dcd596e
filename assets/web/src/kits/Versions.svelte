<!-- Any two published versions of a kit beside each other. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { saying } from '../api/client.ts';
  import { hiring, type KitChange } from '../api/hiring.ts';
  import type { Time } from '../api/types.ts';
  import { date } from '../formats.ts';
  import Field from '../parts/Field.svelte';
  import Disclosure from '../ui/Disclosure.svelte';
  import Notice from '../parts/Notice.svelte';
  import { kits as s, t } from '#messages';
  import Changes from './Changes.svelte';

  interface Version {
    version: number;
    at: Time | null;
    by: string | null;
  }
  let { id }: { id: string } = $props();

  let versions = $state.raw<readonly Version[] | null>(null);
  let from = $state(0);
  let to = $state(0);
  let changes = $state.raw<readonly KitChange[] | null>(null);
  let trouble = $state('');
  let open = $state(false);

  async function read(): Promise<void> {
    trouble = '';
    try {
      const { items } = await hiring.kitVersions(id);
      versions = [...items].sort((a, b) => b.version - a.version);
      to = versions[0]?.version ?? 0;
      from = versions[1]?.version ?? 0;
    } catch (error) {
      trouble = saying(error);
    }
  }
  $effect(() => {
    if (open && !versions) untrack(() => void read());
  });
  $effect(() => {
    const [a, b] = [from, to];
    if (a !== 0 && b !== 0) untrack(() => void compare(a, b));
  });
  async function compare(a: number, b: number): Promise<void> {
    [changes, trouble] = [a === b ? [] : null, ''];
    if (a === b) return;
    try {
      const { items } = await hiring.kitChanges(id, a, b);
      // Another choice may have been made since.
      if (a === from && b === to) changes = items;
    } catch (error) {
      if (a === from && b === to) trouble = saying(error);
    }
  }
  const again = (): Promise<void> => (versions ? compare(from, to) : read());
  const about = (one: Version): string =>
    [s.versions.name({ version: one.version }), one.at ? date(one.at) : '', one.by ?? '']
      .filter((part) => part !== '')
      .join(', ');
</script>

<Disclosure heading title={s.versions.title} bind:open>
  {#if trouble}
    <Notice kind="bad" text={trouble}>
      <button class="button" type="button" onclick={again}>{t.retry}</button>
    </Notice>
  {:else if !versions}
    <p class="soft" role="status">{t.loading}</p>
  {:else if versions.length < 2}
    <p class="soft">{s.versions.one}</p>
  {/if}
  {#if versions && versions.length > 1}
    <div class="pair">
      <Field name="from" label={s.versions.from}>
        {#snippet children(wiring)}
          <select {...wiring} class="input" bind:value={from}>
            {#each versions ?? [] as one (one.version)}
              <option value={one.version}>{about(one)}</option>
            {/each}
          </select>
        {/snippet}
      </Field>
      <Field name="to" label={s.versions.to}>
        {#snippet children(wiring)}
          <select {...wiring} class="input" bind:value={to}>
            {#each versions ?? [] as one (one.version)}
              <option value={one.version}>{about(one)}</option>
            {/each}
          </select>
        {/snippet}
      </Field>
    </div>
    <div aria-live="polite">
      {#if changes?.length === 0}
        <p class="soft">{s.versions.same}</p>
      {:else if changes}
        <Changes items={changes} />
      {:else if !trouble}
        <p class="soft">{t.loading}</p>
      {/if}
    </div>
  {/if}
</Disclosure>

<style>
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 14rem), 1fr));
    gap: var(--s4);
    max-width: 44rem;
  }
</style>
