<!-- An email's subject and text, with buttons that insert its placeholders. -->
<script lang="ts">
  import Button from '../../ui/Button.svelte';
  import TextField from '../../ui/TextField.svelte';
  import type { EmailText } from '../api/mail.ts';
  import { emailText as s } from '#messages';
  import { lookUp } from '../../lib/names.ts';

  interface Props {
    message: EmailText;
    placeholders: readonly string[];
    errors: Record<string, string | undefined>;
    rows: number;
    onedit: (change: Partial<EmailText>) => void;
  }
  let { message, placeholders, errors, rows, onedit }: Props = $props();
  let element = $state<HTMLElement>();
  let lastField: HTMLInputElement | HTMLTextAreaElement | undefined;

  function remember({ target }: FocusEvent): void {
    if (target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement)
      lastField = target;
  }
  function insert(name: string): void {
    const field = lastField ?? element?.querySelector('textarea');
    if (!field) return;
    field.focus();
    field.setRangeText(`{${name}}`, field.selectionStart ?? 0, field.selectionEnd ?? 0, 'end');
    field.dispatchEvent(new Event('input', { bubbles: true }));
  }
</script>

<div class="stack tight" bind:this={element} onfocusin={remember}>
  <TextField
    name="subject"
    label={s.subject}
    autocomplete="off"
    error={errors['subject']}
    bind:value={() => message.subject, (subject) => onedit({ subject })}
  />
  <TextField
    name="text"
    label={s.text}
    {rows}
    error={errors['text']}
    bind:value={() => message.text, (text) => onedit({ text })}
  />
  <div class="insert small" role="group" aria-label={s.insert}>
    <span class="soft" aria-hidden="true">{s.insert}</span>
    {#each placeholders as name (name)}
      <Button onclick={() => insert(name)}>{lookUp(s.placeholders, name) ?? name}</Button>
    {/each}
  </div>
</div>

<style>
  .insert {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1);
  }
  span {
    margin-inline-end: var(--s1);
  }
  .insert :global(.button) {
    padding-inline: var(--s2);
    border-color: transparent;
    background: var(--sunken);
    box-shadow: none;
    font: inherit;
  }
</style>
