<!-- Suggests questions for a pasted job ad. -->
<script lang="ts">
  import { saying } from '../../../api/client.ts';
  import Notice from '../../../parts/Notice.svelte';
  import Button from '../../../ui/Button.svelte';
  import { editorApi } from './api.ts';
  import type { Ticks } from './fields.ts';
  import { assignmentEditorText as s } from '#messages';
  import QuestionChoices from './QuestionChoices.svelte';

  interface Props {
    groupId: string;
    ad: string;
    ticks: Ticks;
    onfound: (ad: string) => void;
  }
  let { groupId, ad, ticks, onfound }: Props = $props();
  let choices = $state.raw<{ text: string; quote: string }[]>([]);
  let busy = $state(false);
  let error = $state<string>();

  async function find(text: string): Promise<void> {
    error = text.trim() ? undefined : s.adFirst;
    if (error) return;

    busy = true;
    try {
      choices = (await editorApi.adQuestions(groupId, text)).items;
      onfound(text);
    } catch (failure) {
      error = saying(failure);
    }
    busy = false;
  }
</script>

{#if error}<Notice kind="bad" text={error} />{/if}
<div class="row">
  <Button {busy} onclick={() => find(ad)}>{s.find}</Button>
  <p class="small soft" role="status">
    {#if busy}{s.finding}{:else if choices.length > 0}{s.found({ count: choices.length })}{/if}
  </p>
</div>
<QuestionChoices {choices} {ticks} />
