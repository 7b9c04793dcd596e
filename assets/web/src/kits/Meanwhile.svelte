<!-- Says when somebody else removed the draft that is being written, or when one's own last words
     were not saved, and lets people choose between the two texts. -->
<script lang="ts">
  import type { KitDraft, KitText } from '../api/hiring.ts';
  import { dateTime } from '../formats.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import Modal from '../parts/Modal.svelte';
  import Notice from '../parts/Notice.svelte';
  import { kits as s, t } from '#messages';
  import { differences } from './changes.ts';
  import Changes from './Changes.svelte';
  import { closed, opened } from './edit.ts';
  import type { Saver } from './saver.svelte.ts';

  interface Props {
    saver: Saver;
    text: KitText;
    ontake: (draft: KitDraft) => void;
  }
  let { saver, text, ontake }: Props = $props();
  let comparing = $state(false);

  let other = $derived(saver.other);
  let said = $derived(other ? s.meanwhile.unsaved({ when: dateTime(other.at) }) : '');
  let changes = $derived(other ? differences(text, closed(opened(other.kit))) : []);

  function keep(): void {
    comparing = false;
    saver.settle();
  }
  function take(): void {
    if (!other) return;
    ontake(other);
    keep();
    announce(s.meanwhile.taken);
  }
</script>

{#if saver.gone}
  <Notice kind="warn" text={s.meanwhile.gone}>
    <button class="button" type="button" onclick={() => (saver.gone = false)}>{t.close}</button>
  </Notice>
{/if}
{#if other}
  <Notice kind="warn" text={said}>
    <button class="button" type="button" onclick={() => (comparing = true)}
      >{s.meanwhile.compare}</button
    >
  </Notice>
{/if}

<Modal bind:open={comparing} title={s.meanwhile.title}>
  {#if changes.length > 0}<Changes items={changes} />{:else}<p>{s.meanwhile.same}</p>{/if}
  {#snippet acts()}
    {#if changes.length > 0}
      <button class="button" type="button" onclick={take}>{s.meanwhile.theirs}</button>
    {/if}
    <button class="button primary" type="button" onclick={keep}>{s.meanwhile.mine}</button>
  {/snippet}
</Modal>
