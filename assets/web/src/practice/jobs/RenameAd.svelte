<!-- The form that corrects the title of a saved ad. -->
<script lang="ts">
  import { type JobAd, jobAds } from '../api/jobAds.ts';
  import { Form, needed } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import { jobs as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import TextField from '../../ui/TextField.svelte';

  let { ad, onrenamed }: { ad: JobAd; onrenamed: (ad: JobAd) => void } = $props();
  const form = new Form();
  let title = $derived(ad.title);

  async function save(): Promise<void> {
    onrenamed(await jobAds.rename(ad.id, title));
  }
</script>

<form
  class="stack"
  novalidate
  onsubmit={(event) => form.submit(event, { title: needed(title) }, save)}
>
  <FormTrouble {form} />
  <TextField name="title" label={s.jobTitle} error={form.errors.title} bind:value={title} />
  <div><Button submit variant="primary" busy={form.busy}>{s.save}</Button></div>
</form>
