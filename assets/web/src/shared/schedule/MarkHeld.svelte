<!-- Asks before an interview is marked as held, which cannot be undone. -->
<script lang="ts">
  import { saying } from '../../api/client.ts';
  import Modal from '../../parts/Modal.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { heldText as s, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { refreshToday } from '../today/today.svelte.ts';
  import { markHeld } from './held.ts';

  interface Props {
    interview: string;
    onheld: () => void;
    onclose: () => void;
  }
  let { interview, onheld, onclose }: Props = $props();
  let open = $state(true);
  let busy = $state(false);
  let problem = $state('');

  async function confirm(): Promise<void> {
    [busy, problem] = [true, ''];
    try {
      await markHeld(interview);
      open = false;
      toast.show(s.done);
      void refreshToday();
      onheld();
    } catch (error) {
      problem = saying(error);
    }
    busy = false;
  }
</script>

<Modal bind:open title={s.title} {onclose}>
  <p>{s.about}</p>
  {#if problem}<Notice kind="bad" text={problem} />{/if}
  {#snippet acts()}
    <Button onclick={() => (open = false)}>{t.cancel}</Button>
    <Button variant="primary" {busy} onclick={confirm}>{s.mark}</Button>
  {/snippet}
</Modal>
