<!-- Adds candidates: one by name and email address, or many from pasted text or a spreadsheet. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { wordError } from '../../lib/errorWording.ts';
  import { addCandidate, addList } from '../../shared/imports/api.ts';
  import { isImportable, ListImport } from '../../shared/imports/list.svelte.ts';
  import ListFields from '../../shared/imports/ListFields.svelte';
  import ListFile from '../../shared/imports/ListFile.svelte';
  import { address, Form, needed } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import Modal from '../../parts/Modal.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { boardText, imports, positions } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import TextField from '../../ui/TextField.svelte';

  interface Props {
    position: string;
    // A spreadsheet that was dropped on the page.
    file: File | undefined;
    oncvs: () => void;
    ondone: () => Promise<void>;
    onclose: () => void;
  }
  let { position, file, oncvs, ondone, onclose }: Props = $props();
  const s = positions.adding;
  const MODES = (['one', 'list'] as const).map((value) => ({
    value,
    label: boardText.adding[value],
  }));
  const form = new Form();
  const list = new ListImport();

  let mode = $state<'one' | 'list'>('one');
  let name = $state('');
  let email = $state('');
  let result = $state('');
  let element = $state<HTMLElement>();
  let isList = $derived(mode === 'list' || list.preview !== null);
  let ready = $derived(list.preview?.rows.filter(isImportable).length ?? 0);

  onMount(() => void (file ? list.choose(file) : focusField()));

  async function focusField(): Promise<void> {
    await tick();
    element?.querySelector<HTMLElement>('[name="name"], [name="csv"]')?.focus();
  }
  async function addOne(): Promise<void> {
    const { added, wrong } = await addCandidate(position, name, email);
    if (wrong[0]) throw new Error(wordError({ ...wrong[0], ...wrong[0].reason }));
    const who = name.trim();
    name = email = '';
    await ondone();
    result = added > 0 ? s.addedOne({ name: who }) : s.knownOne({ name: who });
  }
  async function addAll(): Promise<void> {
    const read = await list.confirmed();
    if (!read) return;
    if (read.rows.some(isImportable)) {
      const { added, known } = await addList(position, list.source, list.options);
      await ondone();
      result = [s.added({ n: added }), ...(known > 0 ? [s.known({ n: known })] : [])].join(' ');
    } else if (list.preview) {
      throw new Error(imports.nothingReady);
    }
    mode = 'list';
    list.finish(
      read,
      read.rows.filter((row) => !isImportable(row)),
    );
  }
  async function submit(event: SubmitEvent): Promise<void> {
    result = '';
    const isDone = isList
      ? await form.submit(event, { csv: list.preview ? undefined : needed(list.text) }, addAll)
      : await form.submit(event, { name: needed(name), email: address(email) }, addOne);
    if (isDone) await focusField();
  }
  function switchTo(wanted: typeof mode): void {
    mode = wanted;
    form.errors = {};
    form.problem = null;
  }
  function leavePreview(): void {
    list.back();
    switchTo(mode);
    void focusField();
  }
  // Text with more than an address in it, such as "Noor Haddad <noor@example.org>", is a list.
  function paste(event: ClipboardEvent): void {
    const text = event.clipboardData?.getData('text').trim() ?? '';
    if (name !== '' || email !== '' || !text.includes('@') || !/[\s,;]/.test(text)) return;
    event.preventDefault();
    list.text = text;
    switchTo('list');
    void focusField();
  }
</script>

<Modal open title={s.title} {onclose}>
  <form class="stack" novalidate onsubmit={submit} bind:this={element}>
    {#if !list.preview}
      <Segmented label={boardText.adding.how} options={MODES} bind:value={() => mode, switchTo} />
      {#if result}<Notice kind="good" text={result} />{/if}
    {/if}
    <FormTrouble {form} />
    {#if isList}
      <ListFields
        {list}
        label={s.lines}
        about={s.linesAbout}
        error={form.errors['csv']}
        busy={form.busy}
        profiles
      />
    {:else}
      <div class="pair" onpaste={paste}>
        <TextField
          name="name"
          label={s.name}
          autocomplete="off"
          error={form.errors['name']}
          bind:value={name}
        />
        <TextField
          name="email"
          type="email"
          label={s.email}
          autocomplete="off"
          error={form.errors['email']}
          bind:value={email}
        />
      </div>
      <ListFile {list} />
    {/if}
    <div class="row apart">
      {#if list.preview}
        <Button busy={form.busy} onclick={leavePreview}>{imports.back}</Button>
      {:else}
        <Button variant="quiet" busy={form.busy} onclick={oncvs}>{boardText.adding.cvs}</Button>
      {/if}
      <div class="row">
        {#if !list.preview}<Button onclick={onclose}>{s.done}</Button>{/if}
        <Button variant="primary" submit busy={form.busy || list.reading}>
          {#if form.busy}{s.busy}{:else}{list.preview
              ? imports.importCandidates({ n: ready })
              : s.add}{/if}
        </Button>
      </div>
    </div>
  </form>
</Modal>

<style>
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(12rem, 1fr));
    gap: var(--s3);
  }
</style>
