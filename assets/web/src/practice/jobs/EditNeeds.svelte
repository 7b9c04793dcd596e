<!-- The dialog that rewords, adds, removes and resets a job's needs. -->
<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus';
  import X from '@lucide/svelte/icons/x';
  import { tick, untrack } from 'svelte';
  import { Form } from '../../parts/form.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { Editor } from '../../ui/editor.svelte.ts';
  import FormDialog from '../../ui/FormDialog.svelte';
  import StaleNotice from '../../ui/StaleNotice.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { jobAds, type JobNeedList, type NeedBody } from '../api/jobAds.ts';
  import { needsText as s } from '#messages';
  import { bodyOf, type Needs } from './needs.svelte.ts';

  // `id` is the stored text, so that a reworded need keeps its evidence.
  interface Row {
    id: string;
    text: string;
  }

  interface Props {
    needs: Needs;
    list: JobNeedList;
    onclose: () => void;
  }
  let { needs, list, onclose }: Props = $props();
  const form = new Form();
  const rowsOf = (all: { text: string }[]): Row[] => all.map(({ text }) => ({ id: text, text }));
  const editor = new Editor(
    untrack(() => list),
    {
      read: (): Promise<JobNeedList> => jobAds.needs(needs.job),
      valuesOf: ({ items }) => ({ rows: rowsOf(items) }),
      describe: ({ rows }) =>
        rows.map(({ text }, at) => ({ key: `${at}`, label: s.need({ number: at + 1 }), text })),
    },
  );
  let rows = $derived(editor.values.rows);
  let isAsInAd = $derived(JSON.stringify(rows) === JSON.stringify(rowsOf(list.in_ad)));
  let hasStories = $derived(list.items.some(({ story }) => story));
  let fields = $state<HTMLElement>();
  let added = 0;

  // Rows keep their places until they are sent, so that an error is shown at its field.
  const nameOf = (at: number): string => `items[${at}].text`;

  async function focusRow(at: number): Promise<void> {
    await tick();
    fields?.querySelectorAll('textarea')[Math.min(at, rows.length - 1)]?.focus();
  }

  function change(next: Row[], focus: number): void {
    editor.values.rows = next;
    form.errors = {};
    void focusRow(focus);
  }

  function add(): void {
    added += 1;
    change([...rows, { id: `\n${added}`, text: '' }], rows.length);
  }

  function bodies({ items, in_ad }: JobNeedList): NeedBody[] {
    const stored = items.map(bodyOf);
    const isReworded = ({ text }: NeedBody): boolean =>
      in_ad.every((need) => need.text !== text) && rows.every(({ id }) => id !== text);

    return rows.map(({ id, text }, at) => {
      // A reset gives a reworded need the ad's words again, and it keeps its evidence.
      const here = stored.length === in_ad.length ? stored[at] : undefined;
      const evidence = isAsInAd && here && isReworded(here) ? here.evidence : undefined;
      const known = [...stored, ...in_ad].find((need) => need.text === id);
      return { ...(evidence ? { evidence } : {}), ...known, text };
    });
  }

  async function save(): Promise<void> {
    // A row that was added and left empty is no need.
    const filled = rows.filter(({ text }) => text.trim() !== '');
    if (filled.length > 0) editor.values.rows = filled;
    if (!editor.isDirty) return onclose();

    let before = editor.stored;
    const isSaved = await editor.save((headers, current) => {
      before = current;
      return jobAds.setNeeds(needs.job, bodies(current), headers);
    });
    if (!isSaved) return;

    // The dialog's props are gone by the time of an undo.
    const [owner, saved] = [needs, editor.stored];
    owner.show(saved);
    onclose();
    toast.show(s.saved, before.items.length > 0 ? () => owner.restore(before, saved) : undefined);
  }
</script>

<FormDialog
  wide
  focus="textarea"
  title={s.editTitle}
  action={s.save}
  {form}
  checks={{}}
  run={save}
  {onclose}
>
  <StaleNotice changes={editor.changes} />
  <p class="soft">
    {s.editAbout}
    {#if hasStories}{s.editKeepsAnswers}{/if}
  </p>
  <div class="stack tight" bind:this={fields}>
    {#each rows as row, at (row.id)}
      <div class="need">
        <TextField
          hideLabel
          name={nameOf(at)}
          label={s.need({ number: at + 1 })}
          rows={1}
          error={form.errors[nameOf(at)]}
          bind:value={row.text}
        />
        {#if rows.length > 1}
          <Button
            variant="quiet"
            aria-label={s.remove({ number: at + 1 })}
            onclick={() =>
              change(
                rows.filter((other) => other !== row),
                at,
              )}
          >
            <X />
          </Button>
        {/if}
      </div>
    {/each}
  </div>
  {#if rows.length < list.items_max}
    <div><Button onclick={add}><Plus />{s.add}</Button></div>
  {:else}
    <p class="small soft">{s.full({ count: list.items_max })}</p>
  {/if}
  {#snippet secondary()}
    {#if !isAsInAd && list.in_ad.length > 0}
      <Button variant="quiet" onclick={() => change(rowsOf(list.in_ad), 0)}>{s.reset}</Button>
    {/if}
  {/snippet}
</FormDialog>

<style>
  .need {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: start;
    gap: var(--s2);
  }
  .need :global(textarea.input) {
    min-height: var(--target);
    field-sizing: content;
  }
</style>
