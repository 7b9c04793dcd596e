<!-- An answer or a reply, in which a coach selects the words to comment on. -->
<script lang="ts">
  import type { Comment } from '../api.ts';
  import CommentedText from '../member/CommentedText.svelte';
  import WordPicker from './WordPicker.svelte';
  import type { Target, Unsaved } from './unsaved.svelte.ts';
  import { selectedIn, type Span } from './words.ts';

  interface Props {
    id: string;
    text: string;
    comments: readonly Comment[];
    // The comment that is being typed.
    typed: Unsaved;
    picking: boolean;
    onselect: (target: Target) => void;
    // The choice of words is complete or cancelled.
    ondone: () => void;
  }
  let { id, text, comments, typed, picking, onselect, ondone }: Props = $props();
  const UNSENT = {
    id: '',
    interview_id: '',
    quote: null,
    author: null,
    author_id: null,
    sent_at: null,
  };
  let box = $state<HTMLElement>();
  let isDragging = false;
  let marks = $derived(
    [...comments, { ...UNSENT, ...typed }].filter((one) => one.answer_id === id),
  );

  function done(span: Span | null): void {
    if (span) onselect({ answer_id: id, ...span });
    ondone();
  }
  // A touch selection can still be adjusted, so it is taken when the next control is pressed.
  function takeSelection(): void {
    const span = box && selectedIn(box);
    if (!span) return;
    getSelection()?.removeAllRanges();
    done(span);
  }
  function onpointerdown({ target, pointerType }: PointerEvent): void {
    isDragging = pointerType === 'mouse' && !!box?.contains(target as Node);
    if (target instanceof HTMLTextAreaElement) takeSelection();
  }
</script>

<svelte:document {onpointerdown} onpointerup={() => isDragging && takeSelection()} />

{#if picking}
  <WordPicker {text} ondone={done} />
{:else}
  <div bind:this={box}><CommentedText {text} comments={marks} /></div>
{/if}
