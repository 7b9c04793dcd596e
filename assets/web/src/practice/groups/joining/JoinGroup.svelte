<!-- Joins a group: with a new account, after signing in, or with one button. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { ApiError } from '../../../api/client.ts';
  import { api } from '../../../api/routes.ts';
  import { http } from '../../../lib/api/http.ts';
  import Door from '../../../parts/Door.svelte';
  import { address, Form, needed, newPassword } from '../../../parts/form.svelte.ts';
  import FormTrouble from '../../../parts/FormTrouble.svelte';
  import Password from '../../../parts/Password.svelte';
  import { enter, session } from '../../../session.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import TextField from '../../../ui/TextField.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { joiningApi } from './api.ts';
  import { Link } from './link.ts';
  import { entryText, joinText as s } from '#messages';
  import { alternatives } from '../../../formats.ts';

  const link = new Link();
  const form = new Form();
  const group = new Resource(() => joiningApi.check(link.token).catch(explain));
  const providers = new Resource(api.providers);
  const setup = new Resource(() => http.get('/setup'));
  let hasEnded = $state(false);
  let element = $state<HTMLFormElement>();
  let invitee = $derived(group.value?.invitee);
  let name = $state('');
  let email = $state('');
  // The address that turned out to have joined with another password.
  let knownEmail = $state<string>();
  let password = $state('');
  // A guest's session opens only one interview.
  let me = $derived(session.me?.interview ? null : session.me);
  let status = $derived(hasEnded ? ('ended' as const) : (group.value?.state ?? 'open'));
  let isKnown = $derived(email === knownEmail);
  // A member has a seat already, and may have come to confirm their address.
  let isOpen = $derived(status === 'open' || (status === 'full' && !!invitee));
  let signInReason = $derived.by(() => {
    if (invitee?.has_account) return s.signInAs({ email: invitee.email });
    return group.value?.link_used_up ? s.usedUp : '';
  });
  let checks = $derived(
    me
      ? {}
      : { display_name: needed(name), email: address(email), password: newPassword(password) },
  );

  function explain(cause: unknown): never {
    if (!(cause instanceof ApiError)) throw cause;
    hasEnded ||= cause.status === 404 && cause.key !== 'group_without_coach';
    throw cause.code === 'auth.second_factor' ? new Error(s.needsCode, { cause }) : cause;
  }
  async function join(): Promise<void> {
    const { token } = link;
    const account = { token, display_name: name, email, password };
    let isCoach = false;
    try {
      if (me) isCoach = (await joiningApi.join(token)).role === 'coach';
      else await joiningApi.createAccount(account);
    } catch (cause) {
      if (cause instanceof ApiError && cause.status === 409) {
        if (cause.fields.some(({ field }) => field === 'password')) knownEmail = email;
        // The last seat may have gone meanwhile.
        await group.load();
        if (status === 'full' && cause.fields.length === 0) {
          throw new Error(s.closed.full.about, { cause });
        }
      }
      explain(cause);
    }
    await enter();
    const joined = isCoach ? s.coachesIt : s.joined({ group: group.value?.name ?? '' });
    link.finish();
    toast.show(session.me?.should_confirm_email ? `${joined} ${s.checkInbox}` : joined);
  }

  $effect(() => {
    if (invitee && untrack(() => email) === '') ({ name, email } = invitee);
  });
  // They chose to join before they signed in.
  $effect(() => {
    const shown = element;
    untrack(() => {
      if (link.isResumed && me) shown?.requestSubmit();
    });
  });
</script>

{#snippet forgot()}
  <p class="small">
    <a href="{link.signInHref}&forgot" onclick={() => link.keep()}>{entryText.signIn.forgot}</a>
  </p>
{/snippet}

{#if status !== 'open' && !isOpen}
  <Door {...s.closed[status]}>
    <Button big href={me ? '/' : '/signin'}>{me ? s.open : s.alreadyJoined}</Button>
  </Door>
{:else if signInReason && !me}
  <Door title={s.title({ group: group.value?.name ?? '' })} about={signInReason}>
    <Button big variant="primary" onclick={() => void link.signIn()}>{s.signIn}</Button>
    {@render forgot()}
  </Door>
{:else}
  <Door
    title={group.value ? s.title({ group: group.value.name }) : s.loading}
    about={group.value?.organisation ?? ''}
  >
    <Loaded resource={group}>
      {#snippet children({ domains })}
        {const about = $derived(
          domains.length > 0 ? s.domains({ domains: alternatives(domains) }) : '',
        )}
        {#if !me && setup.value?.has_directory}
          <p>{s.haveDirectory}</p>
          <Button big onclick={() => void link.signIn()}>{s.signIn}</Button>
        {/if}
        {#if !session.me}
          <p class="small">
            {s.haveAccount}
            <a href={link.signInHref} onclick={() => link.keep()}>{s.signIn}</a>
          </p>
        {/if}
        <form
          bind:this={element}
          class="stack"
          novalidate
          onsubmit={(event) => form.submit(event, checks, join)}
        >
          {#if form.problem}<FormTrouble {form} />{/if}
          {#if me}
            <p>{s.as({ name: me.display_name, email: me.email })} {form.problem ? about : ''}</p>
          {:else}
            <TextField
              name="display_name"
              autocomplete="name"
              label={s.name}
              error={form.errors['display_name']}
              bind:value={name}
            />
            <TextField
              name="email"
              type="email"
              autocomplete="email"
              label={s.email}
              readonly={!!invitee}
              {about}
              error={form.errors['email']}
              bind:value={email}
            />
            <Password fresh={!isKnown} error={form.errors['password']} bind:value={password} />
            {#if isKnown || form.errors['email']}{@render forgot()}{/if}
          {/if}
          <p class="small soft">{s.privacy}</p>
          <Button submit big variant="primary" busy={form.busy}>
            {form.busy ? s.busy : s.join}
          </Button>
          {#if me}
            <Button big onclick={() => void link.switchAccount()}>{s.otherAccount}</Button>
          {:else}
            {#each providers.value?.items ?? [] as provider (provider.start)}
              <Button big onclick={() => link.signOn(provider.start)}>
                {s.with({ provider: provider.name })}
              </Button>
            {/each}
          {/if}
        </form>
      {/snippet}
    </Loaded>
  </Door>
{/if}

<style>
  p {
    overflow-wrap: anywhere;
  }
</style>
