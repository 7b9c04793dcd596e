<!-- Creates an interviewer's account without leaving the form around it. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { saying } from '../../api/client.ts';
  import { pipeline } from '../../shared/api/pipeline.ts';
  import CopyField from '../../parts/CopyField.svelte';
  import Field from '../../parts/Field.svelte';
  import { address, needed } from '../../parts/form.svelte.ts';
  import Notice from '../../parts/Notice.svelte';
  import { formText, t } from '#messages';
  import type { Colleague } from '../../positions/position.ts';
  import { emailInput } from '../../ui/emailInput.ts';

  let { oninvited }: { oninvited: (colleague: Colleague) => void } = $props();
  const s = formText.invite;
  let open = $state(false);
  let name = $state('');
  let email = $state('');
  let checked = $state(false);
  let busy = $state(false);
  let trouble = $state('');
  let links = $state.raw<{ name: string; url: string; emailed: boolean }[]>([]);
  let box = $state<HTMLElement>();

  let errors = $derived(checked ? { name: needed(name), email: address(email) } : null);

  async function focus(selector: string): Promise<void> {
    await tick();
    box?.querySelector<HTMLElement>(selector)?.focus();
  }
  async function show(wanted: boolean): Promise<void> {
    [open, checked, name, email, trouble] = [wanted, false, '', '', ''];
    await focus(wanted ? '[name="invited_name"]' : '[data-invite]');
  }
  async function invite(): Promise<void> {
    if (busy) return;
    checked = true;
    if (errors?.name || errors?.email) return focus('[aria-invalid="true"]');
    busy = true;
    try {
      const made = await pipeline.inviteInterviewer(name.trim(), email.trim());
      const emailed = 'emailed' in made && made.emailed === true;
      links = [...links, { name: made.display_name, url: made.invite_url, emailed }];
      oninvited({ id: made.id, display_name: made.display_name, role: made.role });
      await show(false);
    } catch (error) {
      trouble = saying(error);
    }
    busy = false;
  }
  // Enter would submit the form around it.
  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    void invite();
  }
</script>

<div class="stack tight" bind:this={box}>
  {#each links as link (link.url)}
    {#if link.emailed}
      <p class="small soft" role="status">{s.emailed({ name: link.name })}</p>
    {:else}
      <CopyField label={s.link({ name: link.name })} value={link.url} second />
      <p class="small soft">{s.about}</p>
    {/if}
  {/each}
  {#if open}
    {#if trouble}<Notice kind="bad" text={trouble} />{/if}
    <div class="fields">
      <Field name="invited_name" label={s.name} error={errors?.name}>
        {#snippet children(wiring)}
          <input {...wiring} class="input" autocomplete="off" bind:value={name} {onkeydown} />
        {/snippet}
      </Field>
      <Field name="invited_email" label={s.email} error={errors?.email}>
        {#snippet children(wiring)}
          <input
            {...wiring}
            class="input"
            {...emailInput}
            autocomplete="off"
            bind:value={email}
            {onkeydown}
          />
        {/snippet}
      </Field>
    </div>
    <div class="row">
      <button class="button" type="button" aria-disabled={busy} onclick={invite}>{s.add}</button>
      <button class="button" type="button" onclick={() => show(false)}>{t.cancel}</button>
    </div>
  {:else}
    <div>
      <button class="small" type="button" data-invite onclick={() => show(true)}>{s.open}</button>
    </div>
  {/if}
</div>

<style>
  [data-invite] {
    min-height: var(--target);
    margin-block: calc(-1 * var(--s1));
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-weight: 530;
    cursor: pointer;
  }
  .fields {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 12rem), 1fr));
    gap: var(--s3);
  }
</style>
