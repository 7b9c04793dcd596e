<!-- Asks before a kit is deleted. The dialog is open while `kit` is set. -->
<script lang="ts">
  import { hiring, type WholeKit } from '../api/hiring.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import { Form } from '../parts/form.svelte.ts';
  import FormTrouble from '../parts/FormTrouble.svelte';
  import Modal from '../parts/Modal.svelte';
  import { t } from '../strings.ts';
  import { access } from '../strings/access.ts';

  interface Props {
    kit: WholeKit | null;
    ondeleted: () => Promise<void>;
  }
  let { kit = $bindable(), ondeleted }: Props = $props();
  const s = access.kit;
  const form = new Form();

  function close(): void {
    kit = null;
    form.problem = null;
  }
  async function remove(): Promise<void> {
    if (!kit) return;
    await hiring.deleteKit(kit.id);
    announce(s.removed(kit.title));
    close();
    await ondeleted();
  }
</script>

<Modal bind:open={() => kit !== null, close} title={s.title(kit?.title ?? '')}>
  <form class="stack" onsubmit={(event) => form.submit(event, {}, remove)}>
    <p>{s.about}</p>
    <FormTrouble {form} />
    <div class="row">
      <button class="button" type="button" onclick={close}>{t.cancel}</button>
      <button class="button danger" type="submit" aria-disabled={form.busy}>{s.confirm}</button>
    </div>
  </form>
</Modal>
