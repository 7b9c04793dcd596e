<!-- The dialog in which a person chooses their evidence, for one need after another. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Modal from '../../parts/Modal.svelte';
  import Notice from '../../parts/Notice.svelte';
  import Button from '../../ui/Button.svelte';
  import type { JobNeedList } from '../api/jobAds.ts';
  import { needsText as s } from '#messages';
  import EvidenceOptions from './EvidenceOptions.svelte';
  import type { Needs } from './needs.svelte.ts';

  interface Props {
    needs: Needs;
    list: JobNeedList;
    first: number;
    // With the need that was shown last.
    onclose: (at: number) => void;
  }
  let { needs, list, first, onclose }: Props = $props();
  let open = $state(true);
  let wanted = $state(untrack(() => first));
  let at = $derived(Math.min(wanted, list.items.length - 1));
  let need = $derived(list.items[at]);
  let isLast = $derived(at === list.items.length - 1);

  // Goes on to the next need for which the person has not chosen.
  function chosen(): void {
    const next = list.items.findIndex(
      ({ evidence }, place) => place > at && (!evidence || evidence.filled_in),
    );
    if (next < 0) open = false;
    else wanted = next;
  }
</script>

<Modal
  bind:open
  title={s.pickTitle({ number: at + 1, total: list.items.length })}
  onclose={() => onclose(at)}
>
  {#if needs.problem}<Notice kind="bad" text={needs.problem} />{/if}
  {#if need}
    {#key need.text}<EvidenceOptions {needs} {list} {need} onchosen={chosen} />{/key}
  {/if}
  {#snippet acts()}
    {#if at > 0}<Button variant="quiet" onclick={() => (wanted = at - 1)}>{s.back}</Button>{/if}
    <Button onclick={() => (isLast ? (open = false) : (wanted = at + 1))}>
      {isLast ? s.done : need?.evidence ? s.next : s.skip}
    </Button>
  {/snippet}
</Modal>
