<!-- The reader's scorecard in the side panel of the room. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { hiring } from '../api/hiring.ts';
  import type { Notebook } from '../notebook/notebook.svelte.ts';
  import { session } from '../session.svelte.ts';
  import { Sheet } from './card.svelte.ts';
  import Scorecard from './Scorecard.svelte';

  let { interviewId }: { interviewId: string; notebook: Notebook } = $props();
  const id = untrack(() => interviewId);
  const sheet = new Sheet(id, session.me?.id ?? '');

  onMount(() => {
    void hiring.interviewKit(id).then((kit) => sheet.takeKit(kit));
    return sheet.open();
  });
</script>

<Scorecard {sheet} interview={id} who={() => ''} running />
