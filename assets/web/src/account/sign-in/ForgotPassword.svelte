<!-- Requests a reset link. The result does not reveal whether the account exists. -->
<script lang="ts">
  import { announce } from '../../parts/announce.svelte.ts';
  import Door from '../../parts/Door.svelte';
  import { address, Form } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import { entryText } from '#messages';
  import Button from '../../ui/Button.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { resetApi } from './api.ts';

  let { email = $bindable(), backHref }: { email: string; backHref: string } = $props();
  const s = entryText.forgot;
  const form = new Form();
  let step = $state<'ask' | 'sent' | 'noEmail'>('ask');
  let checks = $derived({ email: address(email) });
  let about = $derived(
    { ask: '', sent: s.sent({ email: email.trim() }), noEmail: s.noEmail }[step],
  );

  async function request(): Promise<void> {
    step = (await resetApi.request(email.trim())).sends_mail ? 'sent' : 'noEmail';
    announce(about);
  }
</script>

{#key step}
  <Door title={s.titles[step]} {about}>
    {#if step === 'ask'}
      <form class="stack" novalidate onsubmit={(event) => form.submit(event, checks, request)}>
        {#if form.problem}<FormTrouble {form} />{/if}
        <TextField
          name="email"
          type="email"
          autocomplete="username"
          label={entryText.signIn.email}
          error={form.errors['email']}
          bind:value={email}
        />
        <Button submit big variant="primary" busy={form.busy}>{s.send}</Button>
      </form>
    {:else if step === 'sent'}
      <Button big onclick={() => (step = 'ask')}>{s.again}</Button>
    {/if}
    <p class="row apart small">
      <a href={backHref}>{s.back}</a>
      {#if step === 'noEmail'}
        <a href="/help/troubleshooting#users-cannot-sign-in">{entryText.signIn.help}</a>
      {/if}
    </p>
  </Door>
{/key}
