<!-- Adds candidates: one by name and email address, or many from pasted text or a spreadsheet. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { wordError } from '../../lib/errorWording.ts';
  import { addCandidate, addList } from '../../shared/imports/api.ts';
  import { ListImport } from '../../shared/imports/list.svelte.ts';
  import ListDialog from '../../shared/imports/ListDialog.svelte';
  import { address, Form, needed } from '../../parts/form.svelte.ts';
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
  let dialog = $state<{ focusField: () => Promise<void> }>();
  let checks = $derived({ name: needed(name), email: address(email) });

  onMount(() => {
    if (file) void list.choose(file);
  });

  async function addOne(): Promise<string> {
    const { added, wrong } = await addCandidate(position, name, email);
    if (wrong[0]) throw new Error(wordError({ ...wrong[0], ...wrong[0].reason }));

    const who = name.trim();
    name = email = '';
    await ondone();
    return added > 0 ? s.addedOne({ name: who }) : s.knownOne({ name: who });
  }
  async function addAll(): Promise<string> {
    const { added, known } = await addList(position, list.source, list.options);
    await ondone();
    return [s.added({ n: added }), ...(known > 0 ? [s.known({ n: known })] : [])].join(' ');
  }
  function switchTo(wanted: typeof mode): void {
    mode = wanted;
    form.errors = {};
    form.problem = null;
  }
  // Text with more than an address in it, such as "Noor Haddad <noor@example.org>", is a list.
  function paste(event: ClipboardEvent): void {
    const text = event.clipboardData?.getData('text').trim() ?? '';
    if (name !== '' || email !== '' || !text.includes('@') || !/[\s,;]/.test(text)) return;
    event.preventDefault();
    list.text = text;
    switchTo('list');
    void dialog?.focusField();
  }
</script>

{#snippet fields()}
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
{/snippet}

<ListDialog
  bind:this={dialog}
  title={s.title}
  label={s.lines}
  about={s.linesAbout}
  {list}
  {form}
  profiles
  action={imports.importCandidates({ n: list.ready.length })}
  add={addAll}
  single={mode === 'one' ? { fields, checks, add: addOne } : undefined}
  onadded={() => (mode = 'list')}
  {onclose}
>
  {#snippet top()}
    <Segmented label={boardText.adding.how} options={MODES} bind:value={() => mode, switchTo} />
  {/snippet}
  {#snippet secondary()}
    <Button variant="quiet" busy={form.busy} onclick={oncvs}>{boardText.adding.cvs}</Button>
  {/snippet}
</ListDialog>

<style>
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(12rem, 1fr));
    gap: var(--s3);
  }
</style>
