<!-- The language model's settings, with what it will receive. They are saved once it has coached. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { saying } from '../../api/client.ts';
  import { facts, isEqual } from '../../lib/merge.ts';
  import { Form, needed } from '../../parts/form.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Checkbox from '../../ui/Checkbox.svelte';
  import { Editor } from '../../ui/editor.svelte.ts';
  import FormDialog from '../../ui/FormDialog.svelte';
  import StaleNotice from '../../ui/StaleNotice.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { llmApi, type LlmServer, type LlmSetup } from '../api/llm.ts';
  import type { TestResult } from '../api/services.ts';
  import { llmSetupText as s, services } from '#messages';
  import { GUIDES } from './guides.ts';
  import ServiceResult from './ServiceResult.svelte';

  interface Props {
    setup: LlmSetup;
    onsaved: (message: string, tested?: TestResult) => Promise<void>;
    onclose: () => void;
  }
  let { setup, onsaved, onclose }: Props = $props();
  const form = new Form();
  const editor = new Editor(
    untrack(() => setup),
    {
      read: llmApi.setup,
      valuesOf: ({ stored }) => ({
        url: stored?.url ?? '',
        model: stored?.model ?? '',
        sendJob: stored?.send_job ?? true,
      }),
      describe: ({ url, model, sendJob }) =>
        facts({
          [s.url]: url,
          [s.model]: model,
          [s.sendJob]: sendJob ? services.on : services.off,
        }),
    },
  );

  let key = $state('');
  let failed = $state.raw<{ server: LlmServer; result: TestResult } | null>(null);
  let stored = $derived(editor.stored.stored);
  let url = $derived(editor.values.url.trim().replace(/\/+$/, ''));
  // A stored key goes only to the address for which it was entered.
  let keepsKey = $derived(
    stored !== null && stored.has_key && !stored.needs_key && url === stored.url,
  );
  let server = $derived<LlmServer>({
    url,
    model: editor.values.model,
    send_job: editor.values.sendJob,
    ...(keepsKey && !key ? {} : { api_key: key }),
  });

  async function save(body: LlmServer, result?: TestResult): Promise<void> {
    if (await editor.save((headers) => llmApi.save(body, headers))) await onsaved(s.saved, result);
  }

  async function testAndSave(): Promise<void> {
    failed = null;
    const tested = server;
    const result = await llmApi.test(tested);
    if (result.ok) await save(tested, result);
    else failed = { server: tested, result };
  }

  async function saveAnyway(): Promise<void> {
    try {
      await save(server);
    } catch (error) {
      form.problem = { text: saying(error) };
    }
  }
</script>

<FormDialog
  title={stored ? s.settings : s.setUp}
  action={services.mail.save}
  {form}
  checks={{ url: needed(url), model: needed(server.model) }}
  run={testAndSave}
  {onclose}
>
  <StaleNotice changes={editor.changes} />
  <TextField
    name="url"
    label={s.url}
    type="url"
    placeholder={s.urlExample}
    error={form.errors['url']}
    bind:value={editor.values.url}
  />
  <div class="pair">
    <TextField
      name="model"
      label={s.model}
      autocomplete="off"
      error={form.errors['model']}
      bind:value={editor.values.model}
    />
    <TextField
      name="api_key"
      label={s.key}
      type="password"
      optional
      autocomplete="new-password"
      placeholder={keepsKey ? services.mail.unchanged : ''}
      about={stored?.has_key && !keepsKey ? s.keyAgain : ''}
      error={form.errors['api_key']}
      bind:value={key}
    />
  </div>
  <div class="stack tight" data-receives>
    <p><strong>{s.receives}</strong></p>
    <p>{s.answers}</p>
    <Checkbox label={s.sendJob} about={s.sendJobAbout} bind:checked={editor.values.sendJob} />
    <p class="small soft">
      {s.never}
      <a href={GUIDES.llm} target="_blank">{services.guide}</a>
    </p>
  </div>
  <ServiceResult busy={form.busy} result={failed?.result ?? null} coaches>
    {#if failed && isEqual(failed.server, server)}
      <div><Button onclick={saveAnyway}>{services.mail.saveAnyway}</Button></div>
    {/if}
  </ServiceResult>
</FormDialog>

<style>
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(max(11rem, 40%), 1fr));
    align-items: start;
    gap: var(--s4);
  }
</style>
