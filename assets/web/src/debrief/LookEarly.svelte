<!-- For managers: seeing the cards before everybody has rated. It has its price, which is said
     first. -->
<script lang="ts">
  import { type Cards, hiring } from '../api/hiring.ts';
  import Field from '../parts/Field.svelte';
  import { Form, needed } from '../parts/form.svelte.ts';
  import FormTrouble from '../parts/FormTrouble.svelte';
  import Modal from '../parts/Modal.svelte';
  import { debrief as s, t } from '#messages';

  interface Props {
    interview: string;
    onopened: (cards: Cards) => Promise<void>;
  }
  let { interview, onopened }: Props = $props();
  const uid = $props.id();
  const form = new Form();
  let asking = $state(false);
  let reason = $state('');

  async function look(): Promise<void> {
    const cards = await hiring.openCards(interview, reason.trim());
    asking = false;
    await onopened(cards);
  }
</script>

<button class="button quiet" type="button" onclick={() => (asking = true)}>{s.early.open}</button>

<Modal bind:open={asking} title={s.early.title}>
  <p>{s.early.about}</p>
  <form
    id="early-{uid}"
    class="stack"
    novalidate
    onsubmit={(event) => form.submit(event, { reason: needed(reason) }, look)}
  >
    <FormTrouble {form} />
    <Field name="reason" label={s.early.reason} error={form.errors['reason']}>
      {#snippet children(wiring)}
        <textarea {...wiring} class="input" rows="2" bind:value={reason}></textarea>
      {/snippet}
    </Field>
  </form>
  {#snippet acts()}
    <button class="button" type="button" onclick={() => (asking = false)}>{t.cancel}</button>
    <button class="button primary" type="submit" form="early-{uid}" aria-disabled={form.busy}
      >{s.early.look}</button
    >
  {/snippet}
</Modal>
