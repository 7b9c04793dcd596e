<!-- Says that a colleague changed the kit first, and lets the user combine or choose the edits. -->
<script lang="ts">
  import type { KitText } from '../../api/hiring.ts';
  import { dateTime } from '../../formats.ts';
  import { announce } from '../../parts/announce.svelte.ts';
  import Modal from '../../parts/Modal.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { session } from '../../session.svelte.ts';
  import { kits as s } from '#messages';
  import { differences } from '../../kits/changes.ts';
  import Changes from '../../kits/Changes.svelte';
  import { merged } from './merge.ts';
  import type { Conflict } from '../../kits/saver.svelte.ts';

  interface Props {
    conflict: Conflict;
    text: KitText;
    onresolve: (chosen: KitText) => void;
  }
  let { conflict, text, onresolve }: Props = $props();
  let open = $state(false);

  let { base, theirs, draft, published } = $derived(conflict);
  let cause = $derived.by(() => {
    if (!draft) return s.conflict.published({ version: published?.version ?? 0 });
    const who = draft.by === session.me?.display_name ? s.conflict.you : draft.by;
    return s.conflict.saved({ by: who, when: dateTime(draft.at) });
  });
  let combined = $derived(merged(base, text, theirs));
  // The fields in which it matters whose edit wins.
  let overlaps = $derived(
    differences(merged(base, theirs, text), combined).filter(
      ({ kind, field }) => kind === 'changed' && !field?.startsWith('order of'),
    ),
  );

  function choose(chosen: KitText, said: string): void {
    onresolve(chosen);
    announce(said);
  }
</script>

<Notice kind="bad" text="{cause} {s.conflict.paused}">
  <button class="button primary" type="button" onclick={() => (open = true)}>
    {s.conflict.review}
  </button>
</Notice>

<Modal bind:open title={s.conflict.title}>
  <h3>{s.conflict.theirChanges}</h3>
  <Changes items={differences(base, theirs)} />
  {#if overlaps.length > 0}
    <h3>{s.conflict.overlaps}</h3>
    <p>{s.conflict.overlapsAbout}</p>
    <Changes items={overlaps} />
  {:else}
    <p>{s.conflict.noOverlaps}</p>
  {/if}
  {#snippet acts()}
    <button class="button" type="button" onclick={() => choose(theirs, s.meanwhile.taken)}>
      {s.conflict.theirs}
    </button>
    <button class="button" type="button" onclick={() => choose(text, s.conflict.kept)}>
      {s.conflict.mine}
    </button>
    <button
      class="button primary"
      type="button"
      onclick={() => choose(combined, s.conflict.combined)}
    >
      {s.conflict.combine}
    </button>
  {/snippet}
</Modal>
