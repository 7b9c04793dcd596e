<!-- Asks for a new kit's title, from which its ID is made. The editor has the other fields. -->
<script lang="ts">
  import { Form, needed } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import { go } from '../../router.svelte.ts';
  import { kits as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { begun } from '../../kits/begin.ts';

  const form = new Form();
  let title = $state('');
  let checks = $derived({ title: needed(title) });

  async function create(): Promise<void> {
    // Back then leads to the list, not to this form.
    go(`/kits/${await begun(title.trim())}`, { replace: true });
  }
</script>

<form class="stack" novalidate onsubmit={(event) => form.submit(event, checks, create)}>
  <PageHead title={s.add} back={{ href: '/kits', label: s.all }} />
  {#if form.problem}<FormTrouble {form} />{/if}
  <TextField
    name="title"
    autocomplete="off"
    label={s.fields.title}
    placeholder={s.titleExample}
    error={form.errors['title']}
    bind:value={title}
  />
  <div><Button submit variant="primary" busy={form.busy}>{s.create}</Button></div>
</form>

<style>
  form {
    max-width: 28rem;
  }
</style>
