<!-- Offers another confirmation link for the address that was typed on a group's join page. -->
<script lang="ts">
  import { ApiError, saying } from '../../api/client.ts';
  import { http } from '../../lib/api/http.ts';
  import Button from '../../ui/Button.svelte';
  import ListItem from '../../ui/ListItem.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { confirmEmailText as s } from '#messages';

  let { email }: { email: string } = $props();
  let busy = $state(false);

  async function send(): Promise<void> {
    busy = true;
    try {
      await http.post('/me/email/confirmation');
      toast.show(s.sent({ email }));
    } catch (error) {
      toast.show(error instanceof ApiError && error.status === 409 ? s.tooMany : saying(error));
    }
    busy = false;
  }
</script>

<ListItem title={s.title} detail={s.about}>
  <Button {busy} onclick={send}>{s.send}</Button>
</ListItem>
