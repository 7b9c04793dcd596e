<!-- The link in a reminder email. It waits for a click, because mail scanners also run scripts. -->
<script lang="ts">
  import { unsubscribeText as s } from '#messages';
  import { ApiError } from '../../api/client.ts';
  import Door from '../../parts/Door.svelte';
  import { Form } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import { hashToken } from '../../router.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { reminders } from '../api/reminders.ts';

  const token = hashToken();
  const form = new Form();
  let stage = $state<'ask' | 'done' | 'unknown'>(token ? 'ask' : 'unknown');

  async function stop(): Promise<void> {
    try {
      await reminders.unsubscribe(token);
      stage = 'done';
    } catch (error) {
      if (!(error instanceof ApiError && error.status === 404)) throw error;
      stage = 'unknown';
    }
  }
</script>

<div aria-live="polite">
  {#if stage === 'ask'}
    <Door title={s.title}>
      <form class="stack" onsubmit={(event) => form.submit(event, {}, stop)}>
        {#if form.problem}<FormTrouble {form} />{/if}
        <Button submit big variant="primary" busy={form.busy}>{s.stop}</Button>
      </form>
    </Door>
  {:else}
    <Door
      title={stage === 'done' ? s.done : s.unknown}
      about={stage === 'done' ? s.doneAbout : s.unknownAbout}
    >
      <Button big href="/practise">{s.open}</Button>
    </Door>
  {/if}
</div>
