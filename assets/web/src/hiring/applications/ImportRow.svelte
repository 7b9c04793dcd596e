<!-- One file of an import, with the name and email address that were found in it. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import { onMount } from 'svelte';
  import { importText as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Checkbox from '../../ui/Checkbox.svelte';
  import TextField from '../../ui/TextField.svelte';
  import type { CvRow } from './cvImport.svelte.ts';

  let { row, problem, isLocked }: { row: CvRow; problem: string; isLocked: boolean } = $props();
  let url = $state<string>();
  let fileName = $derived(row.file.name);
  // Any other type is downloaded, because HTML would open with the app's origin.
  let isPdf = $derived(row.file.type === 'application/pdf');
  let others = $derived(row.foundEmails.filter((email) => email !== row.mailbox));
  let fields = $state<HTMLElement>();
  let isDoubted = $derived(row.doubt !== null && problem === s.doubts[row.doubt]);

  function confirm(): void {
    row.doubt = null;
    // The button disappears. A text field would open a phone's keyboard.
    fields?.parentElement?.querySelector('a')?.focus();
  }

  // A corrected name says nothing about a doubtful address.
  function edited({ target }: Event): void {
    const field = row.doubt === 'name' ? 'name' : 'email';
    if (target instanceof HTMLInputElement && target.name === field) row.doubt = null;
  }

  onMount(() => {
    const type = isPdf ? row.file.type : 'application/octet-stream';
    const created = URL.createObjectURL(new Blob([row.file], { type }));
    url = created;
    return (): void => URL.revokeObjectURL(created);
  });
</script>

<li oninput={() => (row.refusal = '')}>
  <div>
    {#if row.state === 'editing'}
      <Checkbox
        hideLabel
        label={s.include({ file: fileName })}
        disabled={isLocked}
        bind:checked={row.isIncluded}
      />
    {:else if row.state === 'added' || row.state === 'known'}
      <Check />
    {/if}
  </div>
  <a href={url} target="_blank" download={isPdf ? undefined : fileName} title={fileName}>
    {fileName}
  </a>
  {#if row.state === 'editing'}
    <div class="fields" bind:this={fields} oninput={edited}>
      <TextField
        name="name"
        hideLabel
        label={s.nameOf({ file: fileName })}
        placeholder={s.name}
        autocomplete="off"
        readonly={isLocked}
        bind:value={row.name}
      />
      <TextField
        name="email"
        hideLabel
        label={s.emailOf({ file: fileName })}
        placeholder={s.email}
        inputmode="email"
        autocomplete="off"
        readonly={isLocked}
        bind:value={row.email}
      />
    </div>
    {#if (!problem || isDoubted) && others.length > 0}
      <p class="small soft">{s.otherEmails({ emails: others.join(', ') })}</p>
    {/if}
  {:else if row.state !== 'unreadable'}
    <div class="fields">
      <span>{row.name}</span>
      <span class="soft">{s.states[row.state]}</span>
    </div>
  {/if}
  {#if problem}
    <p class="problem small">
      {problem}
      {#if isDoubted && !isLocked}
        <Button aria-label={s.confirmOf({ file: fileName })} onclick={confirm}>{s.confirm}</Button>
      {/if}
    </p>
  {/if}
</li>

<style>
  li {
    display: grid;
    grid-template-columns: 1.5rem minmax(0, 3fr) minmax(0, 7fr);
    align-items: center;
    gap: var(--s1) var(--s2);
    padding-block: 0.375rem;
    border-block-start: 1px solid var(--line);
  }
  li > div:first-child {
    display: flex;
    color: var(--accent);
  }
  a {
    overflow: hidden;
    color: var(--ink-soft);
    line-height: var(--target);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .fields,
  p {
    grid-column: -2;
  }
  .fields {
    position: relative;
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(11rem, 1fr));
    gap: var(--s2);
  }
  .problem {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s2);
    max-width: none;
    color: var(--warn);
  }
  .problem > :global(.button) {
    flex: none;
  }
  @media (max-width: 40rem) {
    li {
      grid-template-columns: 1.5rem minmax(0, 1fr);
    }
  }
</style>
