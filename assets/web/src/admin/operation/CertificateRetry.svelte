<!-- The error of a failed certificate order, and the button that orders again. -->
<script lang="ts">
  import { api } from '../../shared/api/admin.ts';
  import type { Overview } from '../../api/types.ts';
  import { dateTime } from '../../formats.ts';
  import { certificateText as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import { Act } from '../../operation/act.svelte.ts';
  import Fault from '../../operation/Fault.svelte';

  interface Props {
    acme: NonNullable<Overview['certificate']['acme']>;
    primary: boolean;
    ondone: () => void;
  }
  let { acme, primary, ondone }: Props = $props();
  const request = new Act();
  let busy = $derived(request.busy || acme.ordering);

  async function retry(): Promise<void> {
    await request.run(async () => void (await api.retryCertificate()));
    ondone();
  }
</script>

{#if acme.error}
  <p class="small soft">{s.error({ text: acme.error })}</p>
  <div class="row">
    {#if acme.can_retry}
      <Button variant={primary ? 'primary' : 'plain'} {busy} onclick={retry}>{s.retry}</Button>
    {/if}
    <span class="small soft" role="status">
      {busy || !acme.next_order_at ? s.ordering : s.retryAt({ when: dateTime(acme.next_order_at) })}
    </span>
    <a class="small" href="/help/certificates#what-can-go-wrong">{s.help}</a>
  </div>
  <Fault trouble={request.trouble} />
{/if}

<style>
  p {
    overflow-wrap: anywhere;
  }
</style>
