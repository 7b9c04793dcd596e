<!-- Confirms a typed address. That takes both the emailed link and the account's session. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { ApiError, saying } from '../../../api/client.ts';
  import Door from '../../../parts/Door.svelte';
  import Notice from '../../../parts/Notice.svelte';
  import { load, session } from '../../../session.svelte.ts';
  import { confirmText as s, joinText, t } from '#messages';
  import Button from '../../../ui/Button.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { joiningApi } from './api.ts';
  import { Link } from './link.ts';

  const link = new Link();
  let problem = $state('');

  async function confirm(): Promise<void> {
    try {
      await joiningApi.confirm(link.token);
      await load();
      link.finish();
      toast.show(s.done);
    } catch (error) {
      const isInvalid = error instanceof ApiError && [403, 404].includes(error.status);
      problem = isInvalid ? s.invalid : saying(error);
    }
  }
  onMount(() => {
    if (session.me) void confirm();
    else link.keep();
  });
</script>

<Door title={s.title} about={session.me?.email ?? s.signIn}>
  {#if !session.me}
    <Button big variant="primary" href={link.signInHref}>{joinText.signIn}</Button>
  {:else if problem}
    <Notice kind="bad" text={problem} />
    <Button big variant="primary" href="/account">{s.account}</Button>
    <Button big onclick={() => void link.switchAccount()}>{joinText.otherAccount}</Button>
  {:else}
    <p class="soft" role="status">{t.loading}</p>
  {/if}
</Door>
