<!-- The chat before joining. It opens when a message arrives. -->
<script lang="ts">
  import Disclosure from '../../ui/Disclosure.svelte';
  import { live } from '#messages';
  import Chat from './Chat.svelte';
  import type { Meeting } from './meeting.svelte.ts';

  let { meeting }: { meeting: Meeting } = $props();
  let open = $state(false);

  $effect(() => {
    if (meeting.unread > 0) open = true;
  });
</script>

<Disclosure heading title={live.panel.chat} bind:open>
  <div><Chat {meeting} visible={open} /></div>
</Disclosure>

<style>
  div {
    display: flex;
    flex-direction: column;
    max-height: 18rem;
  }
</style>
