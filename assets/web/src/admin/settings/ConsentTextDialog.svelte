<!-- Edits the consent text of one language. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { consentSettingsText as s } from '#messages';
  import { saying } from '../../api/client.ts';
  import { languageName } from '../../formats.ts';
  import { http } from '../../lib/api/http.ts';
  import type { Schemas } from '../../lib/api/schemas.ts';
  import { ownDrafts } from '../../lib/draft.svelte.ts';
  import { Form, needed } from '../../parts/form.svelte.ts';
  import Notice from '../../parts/Notice.svelte';
  import { type Precondition, saveUnchanged } from '../../lib/api/versions.ts';
  import { facts } from '../../lib/merge.ts';
  import { Editor, type Edits } from '../../ui/editor.svelte.ts';
  import StaleNotice from '../../ui/StaleNotice.svelte';
  import Button from '../../ui/Button.svelte';
  import DiscardButton from '../../ui/DiscardButton.svelte';
  import FormDialog from '../../ui/FormDialog.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { toast } from '../../ui/toast.svelte.ts';

  type ConsentText = Schemas['ConsentTextResponse'];
  interface Props {
    stored: ConsentText;
    reload: () => Promise<void>;
    onclose: () => void;
  }
  let { stored, reload, onclose }: Props = $props();
  const initial = untrack(() => stored);
  const { language } = initial;
  const form = new Form();
  const source = {
    read: (): Promise<ConsentText> =>
      http.get('/admin/consent-texts/{language}', { path: { language } }),
    valuesOf: (saved: ConsentText) => ({ text: saved.text }),
  };
  const editor = new Editor(initial, {
    ...source,
    describe: (values) => facts({ [s.title]: values.text }),
  });

  // Earlier releases stored only the text.
  const draft = ownDrafts('consent').slot<Edits<{ text: string }> | string>(language);
  const kept = draft.read();
  editor.restore(typeof kept === 'string' ? { base: editor.base, values: { text: kept } } : kept);
  $effect(() => void draft.write(editor.edits));

  let text = $derived(editor.values.text);
  let isRestored = $state(editor.isDirty);
  let problem = $state('');

  const put = (next: string | null, headers: Precondition): Promise<ConsentText> =>
    http
      .put('/admin/consent-texts/{language}', { path: { language }, headers, body: { text: next } })
      .finally(reload);

  async function save(next: string | null): Promise<void> {
    const before = editor.stored.source === 'custom' ? editor.stored.text : null;
    problem = '';
    if (!(await editor.save((headers) => put(next, headers)))) return;

    const saved = editor.stored;
    draft.write(null);
    onclose();
    toast.show(s.saved, async () => {
      await saveUnchanged(saved, source, (headers) => put(before, headers));
    });
  }
  const reset = (): unknown => save(null).catch((error: unknown) => (problem = saying(error)));
  function discard(): void {
    editor.discard();
    isRestored = false;
  }
</script>

<FormDialog
  title={s.dialog({ language: languageName(language) })}
  action={s.save}
  focus="textarea"
  checks={{ text: needed(text) }}
  run={() => save(text)}
  {form}
  {onclose}
>
  <StaleNotice changes={editor.changes} />
  {#if isRestored}
    <Notice text={s.draft}><DiscardButton label={s.discard} ondiscard={discard} /></Notice>
  {:else if stored.source === 'built_in'}
    <Notice text={s.modelWritten} />
  {/if}
  <TextField
    name="text"
    label={s.title}
    hideLabel
    rows={9}
    error={form.errors['text']}
    bind:value={editor.values.text}
  />
  <p class="small soft">{s.kept}</p>
  {#if problem}<Notice kind="bad" text={problem} />{/if}
  {#snippet secondary()}
    {#if stored.source === 'custom'}<Button onclick={reset}>{s.reset}</Button>{/if}
  {/snippet}
</FormDialog>
