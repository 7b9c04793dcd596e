<!-- Suggests questions for a pasted job ad. -->
<script lang="ts">
  import { saying } from '../../../api/client.ts';
  import { announce } from '../../../parts/announce.svelte.ts';
  import { needed } from '../../../parts/form.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import TextField from '../../../ui/TextField.svelte';
  import { groupsApi } from '../api.ts';
  import { assignmentText as s } from '#messages';
  import QuestionChoices from './QuestionChoices.svelte';

  interface Props {
    groupId: string;
    ad: string;
    lines: string;
    onfound: (ad: string) => void;
  }
  let { groupId, ad = $bindable(), lines = $bindable(), onfound }: Props = $props();
  let choices = $state.raw<{ text: string; quote: string }[]>([]);
  let busy = $state(false);
  let error = $state<string>();

  async function find(text: string): Promise<void> {
    error = needed(text);
    if (error) return announce(error);
    busy = true;
    try {
      choices = (await groupsApi.adQuestions(groupId, text)).items;
      onfound(text);
    } catch (failure) {
      error = saying(failure);
      announce(error);
    }
    busy = false;
  }
</script>

<TextField name="ad_text" rows={4} label={s.ad} {error} bind:value={ad} />
<div class="row">
  <Button {busy} onclick={() => find(ad)}>{s.find}</Button>
  <p class="small soft" role="status">
    {#if busy}{s.finding}{:else if choices.length > 0}{s.found({ count: choices.length })}{/if}
  </p>
</div>
<QuestionChoices {choices} bind:lines />
