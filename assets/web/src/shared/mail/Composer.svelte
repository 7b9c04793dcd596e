<!-- The dialog in which every email to candidates is written: recipients, text and preview. -->
<script lang="ts">
  import { type Snippet, tick, untrack } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import CopyText from '../../parts/CopyText.svelte';
  import { type Checks, Form, needed } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import Modal from '../../parts/Modal.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { emailText as s, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import DiscardButton from '../../ui/DiscardButton.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import ProgressBar from '../../ui/ProgressBar.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import type { EmailText } from '../api/mail.ts';
  import type { MessageDraft } from './draft.svelte.ts';
  import MessageFields from './MessageFields.svelte';
  import { checkFinished } from './placeholders.ts';
  import RecipientList from './RecipientList.svelte';
  import RecipientPreview from './RecipientPreview.svelte';
  import { type Addressee, type MailContext, type OnProgress, PLACEHOLDERS } from './recipients.ts';

  type Way = 'send' | 'mark' | 'skip';
  interface Action {
    label: (recipients: number) => string;
    run: (recipients: Addressee[], onprogress: OnProgress) => Promise<void>;
  }
  interface Props {
    title: string;
    context: MailContext;
    people: readonly Addressee[];
    // The ids of those who are not selected at first.
    unselected: readonly string[];
    draft: MessageDraft;
    // A greeting and a signature, which cannot be sent alone.
    blank?: EmailText;
    send: Action;
    // Records that they were told in another way.
    mark: Action | null;
    // Continues without telling anyone.
    skip: Action | null;
    // Offers the three actions as a choice, and shows only what the chosen one needs.
    ways?: Record<Way | 'label', string>;
    danger?: boolean;
    onclose: () => void;
    intro?: Snippet;
    // What the chosen way does.
    effect?: Snippet<[Way]>;
    template?: Snippet;
    // Choices about the sending, above the buttons.
    timing?: Snippet;
  }
  let {
    title,
    context,
    people,
    unselected,
    draft,
    blank,
    send,
    mark,
    skip,
    ways,
    danger = false,
    onclose,
    intro,
    effect: consequence,
    template,
    timing,
  }: Props = $props();
  // The server's limits in bytes, less room for what the placeholders become.
  const SUBJECT_MAX = 400;
  const TEXT_MAX = 9000;
  const form = new Form();
  const omitted = new SvelteSet(untrack(() => unselected));
  const hasRemarks = untrack(() => people.some((one) => one.note || one.badge || !one.email));
  let open = $state(true);
  let way = $state<Way>(untrack(() => (context.sends_mail ? 'send' : 'mark')));
  // With `ways`, the recipients stand beside the preview until the user edits the text.
  let isEditing = $state(untrack(() => !ways || draft.isEdited));
  let progress = $state({ done: 0, all: 0, isSending: false });

  let { message } = $derived(draft);
  let sendsMail = $derived(context.sends_mail);
  let offered = $derived(
    (['send', 'mark', 'skip'] as const).filter((one) => ({ send: sendsMail, mark, skip })[one]),
  );
  const offers = (one: Way): boolean => !ways || way === one;
  // Without a mail server, the text is copied from here.
  let hasText = $derived(offers(sendsMail ? 'send' : 'mark'));
  let chosen = $derived(
    people.filter((one) => one.selectable !== 'never' && !omitted.has(one.person_id)),
  );
  let reachable = $derived(chosen.filter((one) => one.email));
  // Those who read another language get another text.
  const readsThis = (one: Addressee): boolean => one.language === context.language;
  let readers = $derived(chosen.filter(readsThis));
  let misspelt = $derived(checkFinished(message, PLACEHOLDERS));
  let primary: 'danger' | 'primary' = $derived(danger ? 'danger' : 'primary');
  // Another template replaces the text that the errors were about.
  $effect(() => {
    if (!draft.isEdited) form.errors = {};
  });

  function checks(): Checks {
    const check = (text: string, bytesMax: number): string | undefined =>
      needed(text) ?? (new Blob([text]).size > bytesMax ? s.tooLong : undefined);
    const unwritten = message.text === blank?.text ? s.unwritten : undefined;
    return {
      subject: misspelt.subject ?? check(message.subject, SUBJECT_MAX),
      text: misspelt.text ?? unwritten ?? check(message.text, TEXT_MAX),
    };
  }
  function submit(event: SubmitEvent): void {
    const name = event.submitter?.getAttribute('name');
    const isSending = name === 'send';
    const action = isSending ? send : name === 'mark' ? mark : skip;
    const recipients = isSending ? reachable : chosen;
    const problems = isSending ? checks() : {};
    isEditing ||= Object.values(problems).some(Boolean);
    void form.submit(event, problems, async () => {
      progress = { done: 0, all: name === 'skip' ? 0 : recipients.length, isSending };
      if (name !== 'skip' && recipients.length === 0)
        throw new Error(chosen.length > 0 ? s.needAddress : s.needRecipient);
      await action?.run(recipients, (done) => (progress.done = done));
    });
  }
  async function edit({ currentTarget }: { currentTarget: HTMLElement }): Promise<void> {
    const element = currentTarget.closest('form');
    isEditing = true;
    await tick();
    element?.querySelector('textarea')?.focus();
  }
  function discard(): void {
    // The closed question has returned the focus to its button.
    document.activeElement?.closest('form')?.querySelector('textarea')?.focus();
    draft.discard();
  }
  // Enter in a field would send the emails before they have been read.
  function onkeydown(event: KeyboardEvent): void {
    if (event.key === 'Enter' && event.target instanceof HTMLInputElement) event.preventDefault();
  }
</script>

<Modal bind:open wide firm {title} {onclose}>
  <!-- The handler only filters the keys of the fields inside. -->
  <!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
  <form class="stack" novalidate data-composer onsubmit={submit} onkeydowncapture={onkeydown}>
    {@render intro?.()}
    {#if ways && offered.length > 1}
      <Segmented
        label={ways.label}
        showLabel={offered.includes('skip')}
        options={offered.map((value) => ({ value, label: ways[value] }))}
        bind:value={way}
      />
    {/if}
    {@render consequence?.(way)}
    {#if !sendsMail && hasText}<Notice text={s.noMail} />{/if}
    {#if way !== 'skip' && !hasText}
      <RecipientList {people} {omitted} />
    {:else if hasText && isEditing && people.length > 1}
      <div class="recipients">
        <Disclosure
          title={chosen.length === people.length
            ? s.to({ count: people.length })
            : s.toSome({ count: chosen.length, all: people.length })}
          open={hasRemarks && !ways}
        >
          <RecipientList {people} {omitted} />
        </Disclosure>
      </div>
    {:else if hasText && isEditing && hasRemarks}
      <RecipientList {people} {omitted} />
    {/if}
    {#if hasText}
      <div class="columns">
        <div class="stack tight">
          {@render template?.()}
          {#if isEditing}
            <MessageFields
              {message}
              placeholders={PLACEHOLDERS.slice(0, 3)}
              errors={sendsMail ? form.errors : misspelt}
              rows={10}
              onedit={(change) => draft.edit(change)}
            />
          {:else}
            <RecipientList {people} {omitted} />
          {/if}
        </div>
        <RecipientPreview
          people={readers.length > 0 ? readers : people.filter(readsThis).slice(0, 1)}
          {message}
          {context}
          offersCopy={!sendsMail && !misspelt.subject && !misspelt.text}
        />
      </div>
    {/if}
    {#if !sendsMail && hasText && reachable.length > 1}
      <Disclosure title={s.allAddresses}>
        <CopyText label={s.addresses} value={reachable.map((one) => one.email).join(', ')} />
      </Disclosure>
    {/if}
    <div class="stack tight footer">
      {#if form.problem}<FormTrouble {form} />{/if}
      {#if progress.all > 1 && (form.busy || (form.problem && progress.done > 0))}
        {const { done, all, isSending } = $derived(progress)}
        <ProgressBar label={s.progress({ done, all })} share={done / all} />
        {#if form.problem && isSending}<p class="small">{s.retry}</p>{/if}
      {/if}
      {#if sendsMail && hasText}{@render timing?.()}{/if}
      <div class="row">
        <div class="aside">
          {#if hasText && !isEditing}
            <Button variant="quiet" onclick={edit}>{s.edit}</Button>
          {:else if hasText && draft.isEdited}
            <DiscardButton variant="quiet" label={s.discard} busy={form.busy} ondiscard={discard} />
          {:else if hasText && sendsMail}<span class="small soft">{s.replies}</span>{/if}
        </div>
        <Button onclick={() => (open = false)}>{sendsMail || mark ? t.cancel : s.done}</Button>
        {#if skip && offers('skip')}
          <Button submit name="skip" variant={ways ? primary : 'plain'} busy={form.busy}>
            {skip.label(0)}
          </Button>
        {/if}
        {#if mark && offers('mark')}
          {const variant = $derived(sendsMail && !ways ? 'plain' : primary)}
          <Button submit name="mark" {variant} busy={form.busy}>
            {mark.label(chosen.length)}
          </Button>
        {/if}
        {#if sendsMail && offers('send')}
          <Button submit name="send" variant={primary} busy={form.busy}>
            {form.problem && progress.done > 0 ? s.sendRest : send.label(reachable.length)}
          </Button>
        {/if}
      </div>
    </div>
  </form>
</Modal>

<style>
  .recipients {
    border-block-end: 1px solid var(--line);
  }
  .columns {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 19rem), 1fr));
    gap: var(--s5);
  }
  /* The text grows, so that only the dialog scrolls. */
  .columns :global(textarea) {
    min-height: 12rem;
    field-sizing: content;
  }
  .footer {
    position: sticky;
    inset-block-end: 0;
    margin-block-end: calc(-1 * var(--s3));
    margin-inline: calc(-1 * var(--s1));
    padding: var(--s3) var(--s1);
    border-block-start: 1px solid var(--line);
    background: var(--card);
  }
  .row {
    justify-content: flex-end;
    gap: var(--s2);
  }
  .aside {
    margin-inline-end: auto;
  }
  :global(dialog:has([data-composer])) {
    scroll-padding-block-end: 12rem;
  }
  @media (max-width: 36rem) {
    .aside:not(:has(:global(button))) {
      display: none;
    }
    .row > :global(.button) {
      flex: auto;
    }
  }
</style>
