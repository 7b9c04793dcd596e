<!-- The review's shortcuts. -->
<script lang="ts">
  import { register } from '../../commands.svelte.ts';
  import { screeningText as s } from '#messages';
  import type { Decisions } from './decisions.svelte.ts';
  import type { Queue } from './queue.svelte.ts';

  let { queue, decisions }: { queue: Queue; decisions: Decisions } = $props();
  const KEYS: Record<string, [label: string, run: () => unknown]> = {
    s: [s.decision.shortlist, () => decisions.decide('shortlist')],
    r: [s.decision.reject, () => decisions.decide('reject')],
    j: [s.decision.later, () => decisions.skip()],
    k: [s.previous, () => queue.move(-1)],
    u: [s.decision.undo, () => decisions.undo()],
    c: [s.comment, focusComment],
  };

  $effect(() =>
    register(
      Object.entries(KEYS).map(([key, [label, run]]) => ({
        id: `review-${key}`,
        label,
        keys: [key],
        run,
      })),
    ),
  );

  function focusComment(): void {
    document.querySelector<HTMLElement>('textarea[name="text"]')?.focus();
  }

  // Runs before the registry, which ignores a prevented key.
  function guard(event: KeyboardEvent): void {
    if ((event.target as Element).closest('input, textarea, select, dialog')) return;
    // Otherwise the R of "@Martin", typed outside the field, would reject the applicant.
    if (event.key === '@') return focusComment();
    if (!(event.key in KEYS) || event.ctrlKey || event.metaKey || event.altKey) return;
    const isMenuOpen = document.querySelector('.menu > [aria-expanded="true"]');
    if (event.repeat || isMenuOpen) event.preventDefault();
  }
</script>

<svelte:window onkeydowncapture={guard} />
