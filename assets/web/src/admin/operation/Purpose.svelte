<!-- Changes what the server is for, which decides the navigation and the home page. -->
<script lang="ts">
  import { setupApi } from '../api/setup.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import { session, showPurpose } from '../../session.svelte.ts';
  import { purposeText as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Section from '../../ui/Section.svelte';
  import Select from '../../ui/Select.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { optionsOf } from '../../ui/options.ts';

  const form = new Form();
  let purpose = $state(session.me?.purpose ?? 'both');

  async function save(): Promise<void> {
    const chosen = purpose;
    await setupApi.setPurpose(chosen);
    showPurpose(chosen);
    toast.show(s.saved);
  }
</script>

<Section title={s.title} about={s.about[purpose]}>
  <FormTrouble {form} />
  <form class="row" onsubmit={(event) => form.submit(event, {}, save)}>
    <Select name="purpose" label={s.label} options={optionsOf(s.options)} bind:value={purpose} />
    <Button submit busy={form.busy}>{s.save}</Button>
  </form>
</Section>

<style>
  form {
    align-items: flex-end;
  }
</style>
