<!-- How many days each kind of data is kept. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { api } from '../../shared/api/admin.ts';
  import type { Retention, RetentionKind } from '../../api/types.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import { stricter } from '../../parts/retention.ts';
  import { admin } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Confirm from '../../ui/Confirm.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { toast } from '../../ui/toast.svelte.ts';

  let { stored, onsaved }: { stored: Retention; onsaved: () => void } = $props();
  const s = admin.privacy;
  const KINDS: readonly RetentionKind[] = ['practice', 'live', 'cv'];
  const form = new Form();
  const fields = $state(
    KINDS.map((kind) => {
      const rule = untrack(() => stored.rules).find((one) => one.kind === kind);
      return { kind, text: String(rule?.days ?? '') };
    }),
  );
  let shortened = $state.raw<Retention['rules']>([]);

  let filled = $derived(fields.filter(({ text }) => text.trim() !== ''));
  let rules = $derived(filled.map(({ kind, text }) => ({ kind, days: Number(text) })));
  let invalid = $derived(filled.filter(({ text }) => !/^[1-9]\d{0,4}$/.test(text.trim())));
  let checks = $derived(Object.fromEntries(invalid.map(({ kind }) => [kind, s.badDays])));

  // Rules erase data at once. They are compared with the server's, because this tab may be stale.
  async function review(): Promise<void> {
    shortened = stricter((await api.retention()).rules, rules);
    if (shortened.length === 0) await save();
  }
  async function save(): Promise<void> {
    await api.setRetention(rules);
    toast.show(s.saved);
    onsaved();
  }
</script>

<form class="stack" novalidate onsubmit={(event) => form.submit(event, checks, review)}>
  <div class="fields">
    {#each fields as field (field.kind)}
      <TextField
        name={field.kind}
        label={s.kinds[field.kind]}
        inputmode="numeric"
        autocomplete="off"
        placeholder={s.forEver}
        error={form.errors[field.kind]}
        bind:value={field.text}
      />
    {/each}
  </div>
  {#if form.problem}<FormTrouble {form} />{/if}
  <div><Button submit variant="primary" busy={form.busy}>{s.save}</Button></div>
</form>

{#if shortened.length > 0}
  <Confirm
    danger
    title={s.eraseTitle}
    text={s.eraseAbout}
    action={s.erase}
    run={save}
    onclose={() => (shortened = [])}
  >
    <ul class="bullets">
      {#each shortened as { kind, days } (kind)}<li>{s.erases[kind]({ days })}</li>{/each}
    </ul>
  </Confirm>
{/if}

<style>
  .fields {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 12rem), 1fr));
    gap: var(--s4);
  }
</style>
