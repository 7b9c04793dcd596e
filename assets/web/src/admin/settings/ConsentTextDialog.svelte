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
  import { concerns } from '../../shared/api/applications.ts';
  import Button from '../../ui/Button.svelte';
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
  const { language, text: initial } = untrack(() => stored);
  const form = new Form();
  const draft = ownDrafts('consent').slot<string>(language);
  let text = $state(draft.read() ?? initial);
  let isRestored = $state(untrack(() => text !== initial));
  let problem = $state('');
  $effect(() => void draft.write(text === initial ? null : text));

  const put = (next: string | null, base: ConsentText): Promise<ConsentText> =>
    http
      .put('/admin/consent-texts/{language}', {
        path: { language },
        body: { text: next, base_text: base.text },
      })
      .finally(reload);

  async function save(next: string | null): Promise<void> {
    const before = stored;
    problem = '';
    const saved = await put(next, before).catch((cause: unknown) => {
      throw concerns(cause, 'base_text') ? new Error(s.stale({ text: stored.text })) : cause;
    });
    draft.write(null);
    onclose();
    toast.show(s.saved, async () => {
      await put(before.source === 'custom' ? before.text : null, saved);
    });
  }
  const reset = (): unknown => save(null).catch((error: unknown) => (problem = saying(error)));
  function discard(): void {
    text = stored.text;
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
  {#if isRestored}
    <Notice text={s.draft}><Button onclick={discard}>{s.discard}</Button></Notice>
  {:else if stored.source === 'built_in'}
    <Notice text={s.modelWritten} />
  {/if}
  <TextField
    name="text"
    label={s.title}
    hideLabel
    rows={9}
    error={form.errors['text']}
    bind:value={text}
  />
  <p class="small soft">{s.kept}</p>
  {#if problem}<Notice kind="bad" text={problem} />{/if}
  {#snippet secondary()}
    {#if stored.source === 'custom'}<Button onclick={reset}>{s.reset}</Button>{/if}
  {/snippet}
</FormDialog>
