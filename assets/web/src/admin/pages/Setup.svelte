<!-- The first run: the server's purpose, the first account and the optional models. -->
<script lang="ts">
  import { ApiError } from '../../api/client.ts';
  import { api } from '../../api/routes.ts';
  import { type Purpose, setupApi } from '../api/setup.ts';
  import { address, Form, needed, newPassword } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import Notice from '../../parts/Notice.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Password from '../../parts/Password.svelte';
  import { forgetHash, go, hashToken } from '../../router.svelte.ts';
  import { enter } from '../../session.svelte.ts';
  import { installsByDefault } from '../setup/download.ts';
  import ModelOffer from '../setup/ModelOffer.svelte';
  import { modelInstall } from '../setup/modelInstall.svelte.ts';
  import { purposeText, setupText as s, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import Segmented from '../../ui/Segmented.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { optionsOf } from '../../ui/options.ts';

  const FIRST_PAGE = {
    practice: '/practise',
    coaching: '/groups',
    hiring: '/?welcome',
    both: '/people?welcome',
  };
  const status = new Resource(api.setupNeeded);
  const form = new Form();
  const linkToken = hashToken();

  let token = $state(linkToken);
  let asksForToken = $state(linkToken === '');
  let purpose = $state<Purpose>('both');
  let name = $state('');
  let organisation = $state('');
  let email = $state('');
  let password = $state('');
  let install = $derived(installsByDefault(status.value?.models ?? []));
  let size = $state<string>();

  function checks(): Record<string, string | undefined> {
    return {
      token: needed(token),
      display_name: needed(name),
      organisation: purpose === 'practice' ? undefined : needed(organisation),
      email: address(email),
      password: newPassword(password),
    };
  }

  async function send(): Promise<void> {
    try {
      await setupApi.run({
        token: token.trim(),
        purpose,
        display_name: name,
        organisation: organisation.trim() || t.product,
        email: email.trim(),
        password,
      });
    } catch (error) {
      if (error instanceof ApiError) {
        if (error.code === 'setup.done') void status.load();
        const isAboutToken = error.fields.some(({ field }) => field === 'token');
        asksForToken ||= isAboutToken || error.status === 401 || error.status === 403;
      }
      throw error;
    }
    modelInstall.contentSize = size;
    modelInstall.stage = install ? 'requested' : null;
    forgetHash();
    await enter();
    go(FIRST_PAGE[purpose], { replace: true });
  }
</script>

<div class="setup stack">
  <PageHead title={s.title} />
  <Loaded resource={status}>
    {#snippet children({ needed: isFresh, models })}
      {#if isFresh}
        <form class="stack" novalidate onsubmit={(event) => form.submit(event, checks(), send)}>
          <FormTrouble {form} />
          {#if asksForToken}
            <TextField
              name="token"
              label={s.tokenLabel}
              about={s.tokenAbout}
              error={form.errors.token}
              autocomplete="off"
              bind:value={token}
            />
            <div class="soft small">
              <p>{s.tokenAgain} <code>sudo /usr/lib/greenroom/service start</code></p>
              <p>{s.tokenByHand}</p>
            </div>
          {/if}
          <div class="stack tight">
            <Segmented
              showLabel
              label={s.purpose}
              options={optionsOf(purposeText.options)}
              describedBy="purpose-about"
              bind:value={purpose}
            />
            <p class="small soft" id="purpose-about">{purposeText.about[purpose]}</p>
          </div>
          <div class="pair">
            <TextField
              name="display_name"
              label={s.name}
              error={form.errors.display_name}
              autocomplete="name"
              bind:value={name}
            />
            <TextField
              name="organisation"
              label={s.organisation}
              optional={purpose === 'practice'}
              error={form.errors.organisation}
              autocomplete="organization"
              bind:value={organisation}
            />
          </div>
          <TextField
            name="email"
            type="email"
            label={s.email}
            error={form.errors.email}
            autocomplete="username"
            bind:value={email}
          />
          <Password fresh bind:value={password} error={form.errors.password} />
          {#if models.length > 0}<ModelOffer {models} bind:install bind:size />{/if}
          <Button submit big variant="primary" busy={form.busy}>
            {form.busy ? s.creating : s.create}
          </Button>
        </form>
        <p class="small"><a href="/help/first-hour">{s.help}</a></p>
      {:else}
        <Notice text={s.done}><Button href="/signin">{s.toSignIn}</Button></Notice>
      {/if}
    {/snippet}
  </Loaded>
</div>

<style>
  /* The sizes of tools, so that the whole form fits on a laptop's screen. */
  .setup {
    --small: 0.8125rem;
    max-width: 36rem;
    margin-inline: auto;
    font-size: 0.875rem;
  }
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 14rem), 1fr));
    gap: var(--s4);
  }
</style>
