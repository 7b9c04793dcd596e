<!-- Why one person's speech is not being stored, with the actions that this reader has. -->
<script lang="ts">
  import { sayingFailed } from '../../api/client.ts';
  import { transcriptionApi } from '../../realtime/api/transcription.ts';
  import type { Id } from '../../api/types.ts';
  import { isStale, saveUnchanged } from '../../lib/api/versions.ts';
  import Notice from '../../parts/Notice.svelte';
  import { session } from '../../session.svelte.ts';
  import { t, transcriptionText as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import type { Meeting } from './meeting.svelte.ts';
  import { explain } from './explainProblem.ts';
  import { spokenLanguageName } from '../../realtime/speech/languageName.ts';

  // `plain` gives only the sentences.
  let { meeting, person, plain }: { meeting: Meeting; person: Id; plain?: boolean } = $props();
  let dismissed = $state('');
  let busy = $state(false);

  let { room, transcription } = $derived(meeting);
  let problem = $derived(meeting.speechProblemOf(person));
  let heard = $derived(problem?.code === 'other_language' ? problem.heard : '');
  let text = $derived.by(() => {
    const setup = transcription.value;
    // After a switch, the server takes a moment to withdraw the problem.
    if (!problem || !setup || heard === setup.spoken_language) return '';
    const speaker = person === meeting.me ? null : meeting.nameOf(person);
    return explain(problem, { setup, speaker, isInterviewer: room.view.asks });
  });

  // The button that has the focus is about to go.
  const leave = (): void => document.querySelector('h1')?.focus();

  async function switchTo(code: string): Promise<void> {
    const seen = transcription.value;
    if (!seen) return;

    busy = true;
    try {
      transcription.value = await saveUnchanged(
        seen,
        { read: () => transcriptionApi.show(room.id), valuesOf: (setup) => setup.spoken_language },
        (headers) => transcriptionApi.setLanguage(room.id, code, headers),
      );
      toast.show(s.switched({ language: spokenLanguageName(code) }));
      leave();
    } catch (error) {
      room.refusal = sayingFailed(error, (why) => s.unsaved({ why }));
      if (isStale(error)) await transcription.load();
    }
    busy = false;
  }
  function dismiss(): void {
    dismissed = text;
    leave();
  }
</script>

{#if plain}
  {text}
  {#if problem?.code === 'no_model' && session.me?.role === 'admin'}
    <a href="/operation">{s.toStatus}</a>
  {/if}
{:else if text && text !== dismissed}
  <Notice kind="warn" {text}>
    <div class="row">
      {#if room.view.asks}
        {#if heard}<Button {busy} onclick={() => switchTo(heard)}>
            {s.switchTo({ language: spokenLanguageName(heard) })}
          </Button>{/if}
        {#if problem?.code === 'unsupported_language' || problem?.code === 'unclear'}
          <Button onclick={() => (meeting.choosingLanguage = true)}>{s.choose}</Button>
        {/if}
      {/if}
      <Button onclick={dismiss}>{t.close}</Button>
    </div>
  </Notice>
{/if}
