<!-- Highlighted code. With `onchange` it can be edited. -->
<script lang="ts">
  import { Transaction } from '@codemirror/state';
  import { EditorView } from '@codemirror/view';
  import { untrack } from 'svelte';
  import { padText } from '#messages';
  import { difference, toChangeSet, toText } from './changes.ts';
  import { Editor } from './editor.ts';
  import { withLineFeeds } from './protocol.ts';

  interface Props {
    code: string;
    language: string;
    label: string;
    onchange?: ((code: string) => void) | undefined;
    // Without a frame or a height limit.
    bare?: boolean;
    // Scrolls to each change of `code`.
    follow?: boolean;
  }
  let { code, language, label, onchange, bare = false, follow = false }: Props = $props();
  let editor = $state.raw<Editor>();
  const shown = $derived(withLineFeeds(code));
  const isEditable = $derived(onchange !== undefined);

  function mount(host: HTMLElement): () => void {
    const listener = EditorView.updateListener.of(({ transactions, state }) => {
      const isTyped = (one: Transaction) => one.docChanged && !one.annotation(Transaction.remote);
      if (transactions.some(isTyped)) onchange?.(state.doc.toString());
    });
    const created = untrack(() => new Editor(host, toText(shown), listener));
    editor = created;
    return () => created.destroy();
  }

  $effect(() => editor?.configure(label, isEditable));
  $effect(() => void editor?.setLanguage(language));
  $effect(() => {
    if (!editor) return;
    const { view } = editor;
    const [change] = difference(view.state.doc.toString(), shown);
    if (!change) return;
    view.dispatch({
      changes: toChangeSet([change], view.state.doc.length),
      annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(false)],
    });
    if (untrack(() => follow)) editor.reveal(change[0] + change[2].length);
  });
</script>

<div class={['view', { bare, editable: isEditable }]}>
  <div class="host" {@attach mount}></div>
  {#if isEditable}<span class="hint soft" aria-hidden="true">{padText.leave}</span>{/if}
</div>

<style>
  .view {
    position: relative;
    min-width: 0;
    border: 1px solid var(--line);
    border-radius: var(--round);
    background: var(--card);
  }
  .view:focus-within {
    outline: 2px solid var(--accent);
    outline-offset: -1px;
  }
  .editable {
    border-color: var(--edge);
  }
  .host {
    height: var(--code-height, auto);
    max-height: 26rem;
  }
  .bare {
    --code-padding: 0.25rem;
    border: 0;
  }
  .bare .host {
    max-height: none;
  }
  .hint {
    position: absolute;
    inset: auto var(--s3) -0.625rem auto;
    padding-inline: var(--s1);
    background: var(--card);
    font-size: 0.75rem;
    visibility: hidden;
  }
  .view:focus-within .hint {
    visibility: visible;
  }
</style>
