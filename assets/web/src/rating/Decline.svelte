<!-- "I cannot rate this", with the reason. -->
<script lang="ts">
  import { announce } from '../parts/announce.svelte.ts';
  import Field from '../parts/Field.svelte';
  import { Form, needed } from '../parts/form.svelte.ts';
  import FormTrouble from '../parts/FormTrouble.svelte';
  import Modal from '../parts/Modal.svelte';
  import { rating as s, t } from '#messages';
  import { refreshToday } from '../shared/today/today.svelte.ts';
  import type { Sheet } from './card.svelte.ts';

  let { sheet, open = $bindable() }: { sheet: Sheet; open: boolean } = $props();
  const form = new Form();
  let reason = $state('');

  async function decline(): Promise<void> {
    await sheet.decline(reason.trim());
    open = false;
    announce(s.declined);
    void refreshToday();
  }
</script>

<Modal bind:open title={s.cannotTitle}>
  <p>{s.cannotAbout}</p>
  <form
    class="stack"
    novalidate
    onsubmit={(event) => form.submit(event, { reason: needed(reason) }, decline)}
  >
    <FormTrouble {form} />
    <Field name="reason" label={s.cannotWhy} error={form.errors['reason']}>
      {#snippet children(wiring)}
        <textarea {...wiring} class="input" rows="3" bind:value={reason}></textarea>
      {/snippet}
    </Field>
    <div class="row">
      <button class="button primary" type="submit" aria-disabled={form.busy}
        >{form.busy ? s.cannotDoing : s.cannotDo}</button
      >
      <button class="button" type="button" onclick={() => (open = false)}>{t.cancel}</button>
    </div>
  </form>
</Modal>
