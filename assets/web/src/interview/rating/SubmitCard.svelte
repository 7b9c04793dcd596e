<!-- Asks before a scorecard is submitted, which cannot be undone. -->
<script lang="ts">
  import { saying } from '../../api/client.ts';
  import Modal from '../../parts/Modal.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { rating, scorecardText as s } from '#messages';
  import Button from '../../ui/Button.svelte';

  interface Props {
    // What else the reader should know about submitting now.
    remark: string;
    submit: () => Promise<void>;
    onclose: () => void;
  }
  let { remark, submit, onclose }: Props = $props();
  let open = $state(true);
  let busy = $state(false);
  let problem = $state('');

  async function confirm(): Promise<void> {
    [busy, problem] = [true, ''];
    try {
      await submit();
      open = false;
    } catch (error) {
      problem = saying(error);
    }
    busy = false;
  }
</script>

<Modal bind:open title={s.submitTitle} {onclose}>
  <p>{s.submitAbout}</p>
  {#if remark}<p>{remark}</p>{/if}
  {#if problem}<Notice kind="bad" text={problem} />{/if}
  {#snippet acts()}
    <Button onclick={() => (open = false)}>{rating.back}</Button>
    <Button variant="primary" {busy} onclick={confirm}>
      {busy ? rating.submitting : rating.submit}
    </Button>
  {/snippet}
</Modal>
