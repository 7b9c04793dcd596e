<!-- Edits one template beside its preview. Mount it again for another template or language. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { ownDrafts } from '../../lib/draft.svelte.ts';
  import { saying } from '../../api/client.ts';
  import { type EmailText, type Language, type Template } from '../../shared/api/mail.ts';
  import { Form, needed } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { emailTemplates as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import DiscardButton from '../../ui/DiscardButton.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import MessageFields from '../../shared/mail/MessageFields.svelte';
  import { checkPlaceholders, isSame } from '../../shared/mail/placeholders.ts';
  import TemplatePreview from './TemplatePreview.svelte';
  import { http } from '../../lib/api/http.ts';
  import { isStale, saveUnchanged } from '../../lib/api/versions.ts';

  interface Draft {
    edited: EmailText;
    // The saved text from which it started.
    base: EmailText;
  }
  interface Props {
    template: Template;
    language: Language;
    // The same template in English, which also applies where no language is set.
    general: Template | undefined;
    organisation: string;
    onsaved: (template: Template, language: Language) => void;
    reload: () => Promise<void>;
  }
  let { template, language: given, general, organisation, onsaved, reload }: Props = $props();
  const name = untrack(() => template.name);
  // Undo outlives the editor.
  const language = untrack(() => given);
  const form = new Form();
  // Changes stay on this device: saving as one types would send half a sentence.
  const slot = ownDrafts('templates').slot<Draft>(language === 'en' ? name : `${name}.${language}`);
  let draft = $state.raw(slot.read());
  let element = $state<HTMLFormElement>();
  let shown = $derived(draft?.edited ?? template.current);
  let untranslated = $derived(
    general &&
      !isSame(general.current, general.default) &&
      isSame(template.current, template.default)
      ? general.current
      : null,
  );

  function keep(next: Draft | null): void {
    draft = next;
    slot.write(next);
  }

  function edit(change: Partial<EmailText>): void {
    const edited = { ...shown, ...change };
    keep(
      isSame(edited, template.current) ? null : { edited, base: draft?.base ?? template.current },
    );
  }

  function put(text: EmailText, seen: Template): Promise<Template> {
    const path = { name };
    const source = {
      read: (): Promise<Template> =>
        http.get('/email-templates/{name}', { path, query: { language } }),
      valuesOf: (stored: Template) => stored.current,
    };
    const body = { ...text, language };
    return saveUnchanged(seen, source, (headers) =>
      http.put('/email-templates/{name}', { path, headers, body }),
    );
  }

  async function save(text: EmailText, message: string): Promise<void> {
    const before = template.current;
    const sent = draft;
    try {
      const saved = await put(text, template);
      onsaved(saved, language);
      // What was typed during the request stays a draft.
      keep(draft && draft !== sent ? { ...draft, base: saved.current } : null);
      toast.show(message, async () => onsaved(await put(before, saved), language));
    } catch (error) {
      if (isStale(error)) await reload();
      // The notice below explains a conflict with a draft.
      if (!draft || isSame(before, template.current)) throw error;
    }
  }

  function submit(event: SubmitEvent): void {
    const check = (text: string): string | undefined =>
      needed(text) ?? checkPlaceholders(text, template.placeholders);
    const checks = { subject: check(shown.subject), text: check(shown.text) };
    void form.submit(event, checks, () => save(shown, s.saved));
  }

  function copy(text: EmailText): void {
    const typed = draft;
    edit(text);
    if (typed) toast.show(s.copied, () => Promise.resolve(keep(typed)));
  }

  function revert(): void {
    form.errors = {};
    form.problem = null;
    element?.querySelector<HTMLElement>('[type="submit"]')?.focus();
    if (draft) keep(null);
    else save(template.default, s.wasReset).catch((error: unknown) => toast.fail(saying(error)));
  }
</script>

<div class="editor">
  <form class="stack" novalidate bind:this={element} onsubmit={submit}>
    <div>
      <h2>{s.templates[name].title}</h2>
      <p class="small soft">
        {s.templates[name].about}
        {#if template.placeholders.includes('position')}{language === 'en'
            ? s.forOthers
            : s.forPositions}{/if}
      </p>
    </div>
    {#if untranslated}
      <Notice text={s.untranslated}>
        <div><Button onclick={() => copy(untranslated)}>{s.copy}</Button></div>
      </Notice>
    {/if}
    <MessageFields
      message={shown}
      placeholders={template.placeholders}
      errors={form.errors}
      rows={untranslated ? 8 : 12}
      onedit={edit}
    />
    {#if draft && !isSame(draft.base, template.current)}
      <Notice kind="warn" text={s.stale}>
        <p class="newer">
          <strong>{template.current.subject}</strong><br />{template.current.text}
        </p>
      </Notice>
    {/if}
    {#if form.problem}<FormTrouble {form} />{/if}
    <div class="row actions">
      <Button submit variant="primary" busy={form.busy}>{s.save}</Button>
      {#if draft}
        <DiscardButton variant="quiet" label={s.discard} ondiscard={revert} />
      {:else if !isSame(template.current, template.default)}
        <Button variant="quiet" onclick={revert}>{s.reset}</Button>
      {/if}
      <span class="small soft" role="status">{draft ? s.draft : ''}</span>
    </div>
  </form>
  <TemplatePreview {template} text={shown} {language} {organisation} />
</div>

<style>
  .editor {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 21rem), 1fr));
    align-items: start;
    gap: var(--s6);
  }
  .actions {
    padding-block-start: var(--s4);
    border-block-start: 1px solid var(--line);
  }
  .newer {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
