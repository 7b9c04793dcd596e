<!-- Takes one typed question or a pasted list. Text that was not added yet survives a reload. -->
<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus';
  import { tick } from 'svelte';
  import { editorText as s, kits } from '#messages';
  import type { Draft } from '../../../lib/draft.svelte.ts';
  import PastedQuestions from '../../../shared/questions/PastedQuestions.svelte';
  import Button from '../../../ui/Button.svelte';
  import Select from '../../../ui/Select.svelte';
  import { type Editing, focusField } from './editing.svelte.ts';
  import { COMPETENCIES_MAX, competencyFrom, questionsOf } from './structure.ts';

  let { editing, typed }: { editing: Editing; typed: Draft } = $props();
  const ROWS_MAX = 12;
  let chosen = $state('');
  let pasted = $state<PastedQuestions>();
  // Enter may be pressed again before the server has responded.
  let queue = Promise.resolve(true);

  let kit = $derived(editing.kit);
  let found = $derived(pasted?.shown().questions ?? []);
  let names = $derived(
    [...new Set([...kit.competencies.map(({ name }) => name), s.general])].filter(Boolean),
  );
  let unused = $derived(kit.competencies.filter(({ key }) => questionsOf(kit, key).length === 0));
  let target = $derived(names.includes(chosen) ? chosen : unused.at(-1)?.name || s.general);

  // False if the questions cannot be read or do not fit.
  export function submit(): Promise<boolean> {
    queue = queue.then(add, add);
    return queue;
  }

  async function add(): Promise<boolean> {
    await tick();
    const sent = typed.text;
    if (sent.trim() === '') return true;

    const list = await pasted?.read();
    if (!list?.questions.length) {
      void focusField('questions');
      return false;
    }

    chosen = target;
    const additions = list.questions.map(({ heading, text, probes }) => ({
      question: { text, probes },
      competency: { name: heading || target },
    }));
    if (!editing.add(additions)) return false;

    // Keep what was typed while the server was reading.
    if (typed.text.startsWith(sent)) typed.text = typed.text.slice(sent.length);
    void focusField('questions');
    return true;
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    void submit();
  }

  function addCompetency(): void {
    const count = kit.competencies.push({ ...competencyFrom({ name: '' }), open: true });
    chosen = '';
    void focusField(`competencies[${count - 1}].name`);
  }
</script>

<div class="stack tight">
  <PastedQuestions bind:this={pasted} structured label={s.type} text={typed.text}>
    {#snippet box()}
      <div class="box">
        <Plus />
        <textarea
          class="input"
          name="questions"
          rows={Math.min(ROWS_MAX, typed.text.split('\n').length)}
          aria-label={s.type}
          placeholder={s.type}
          {onkeydown}
          bind:value={() => typed.text, (text) => (typed.text = text)}></textarea>
      </div>
    {/snippet}
  </PastedQuestions>
  <div class="row">
    {#if found.length > 0}
      {#if names.length > 1 && found.some(({ heading }) => !heading)}
        <Select
          name="target"
          label={s.addTo}
          options={names.map((name) => ({ value: name, label: name }))}
          bind:value={() => target, (name) => (chosen = name)}
        />
      {/if}
      <Button onclick={submit}>{s.add({ n: found.length })}</Button>
    {/if}
    {#if kit.competencies.length < COMPETENCIES_MAX}
      <Button variant="quiet" name="competencies" onclick={addCompetency}>
        {kits.edit.addCompetency}
      </Button>
    {/if}
  </div>
</div>

<style>
  .box {
    position: relative;
  }
  .box > :global(svg) {
    position: absolute;
    inset-block-start: 0.8125rem;
    inset-inline-start: var(--s3);
    color: var(--ink-soft);
    pointer-events: none;
  }
  textarea {
    display: block;
    min-height: 2.625rem;
    max-height: 20rem;
    padding-block: 0.625rem;
    padding-inline-start: 2.25rem;
    resize: none;
    field-sizing: content;
  }
  .row {
    align-items: flex-end;
  }
</style>
