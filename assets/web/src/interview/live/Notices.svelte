<!-- What is wrong with the connection, the call, the devices or the transcription. -->
<script lang="ts">
  import Speakers from '../../realtime/call/Speakers.svelte';
  import { callText as s, spoken, t } from '#messages';
  import Lazy from '../../ui/Lazy.svelte';
  import Notice from '../../parts/Notice.svelte';
  import Banner from '../../room/Banner.svelte';
  import Button from '../../ui/Button.svelte';
  import { answering, wantsTranscription } from './media.svelte.ts';
  import type { Meeting } from './meeting.svelte.ts';

  let { meeting }: { meeting: Meeting } = $props();
  // Being a sentence behind is normal; more than this makes people wonder.
  const BEHIND_S = 8;
  let dismissed = $state('');

  let { room, call } = $derived(meeting);
  let { listening } = $derived(room);
  let devices = $derived(Object.values(call.devices.problems).filter(Boolean).join(' '));
  // A server without a model, and a candidate who has not spoken yet, are no reason to interrupt.
  function isUntranscribed(person: string): boolean {
    const code = meeting.speechProblemOf(person)?.code;
    return code !== undefined && code !== 'no_model' && code !== 'no_sound';
  }
  let untranscribed = $derived.by(() => {
    if (!meeting.agreed) return undefined;
    const others = meeting.isCandidate ? [] : meeting.candidates.map((one) => one.person_id);
    return [...others, ...(wantsTranscription(meeting) ? [meeting.me] : [])].find(isUntranscribed);
  });
  let speech = $derived.by(() => {
    if (!wantsTranscription(meeting)) return '';
    // A microphone that has stopped keeps its own notice, which has the button to restart it.
    if (listening.phase !== 'off' && isUntranscribed(meeting.me)) return '';
    const { trouble, behind, isQuiet } = listening;
    // Once a microphone has worked, silence means that its owner is listening.
    const listens =
      isQuiet && room.view.lines.some((line) => line.spoken && line.by === meeting.me);
    return (!listens && trouble) || (behind >= BEHIND_S ? spoken.behind({ seconds: behind }) : '');
  });
</script>

{#snippet meetingLink()}
  {#if meeting.link}
    <a class="button" href={meeting.link} target="_blank" rel="noopener noreferrer">
      {s.meetingLink}
    </a>
  {/if}
{/snippet}

<div class="notices">
  <Banner {room} />
  {#if meeting.mode === 'call'}
    <Speakers streams={call.link?.streams} speaker={call.devices.chosen.speaker} />
    {#if call.problem}
      <Notice kind="bad" text={call.problem}>
        <div class="row">
          {#if call.phase === 'lobby'}<Button onclick={() => call.join()}>{t.retry}</Button>{/if}
          {#if call.phase === 'connected'}
            <Button onclick={() => (call.problem = '')}>{t.close}</Button>
          {:else}
            {@render meetingLink()}
          {/if}
        </div>
      </Notice>
    {:else if call.phase === 'reconnecting'}
      <Notice kind="warn" text={s.reconnecting}>{@render meetingLink()}</Notice>
    {/if}
    {#if devices && devices !== dismissed}
      <Notice kind="warn" text={devices}>
        <Button onclick={() => (dismissed = devices)}>{t.close}</Button>
      </Notice>
    {/if}
  {/if}
  {#if untranscribed}
    <Lazy quiet load={() => import('./SpeechProblem.svelte')}>
      {#snippet children(SpeechProblem)}<SpeechProblem {meeting} person={untranscribed} />{/snippet}
    </Lazy>
  {/if}
  {#if speech}
    <Notice kind="warn" text={speech}>
      {#if listening.phase === 'off'}
        <Button onclick={() => listening.start(answering(meeting))}>{t.retry}</Button>
      {/if}
    </Notice>
  {/if}
  {#if meeting.consent.problem}<Notice kind="bad" text={meeting.consent.problem} />{/if}
  {#if room.refusal}
    <Notice kind="bad" text={room.refusal}>
      <Button onclick={() => (room.refusal = '')}>{t.close}</Button>
    </Notice>
  {/if}
</div>

<style>
  .notices {
    --s6: 0rem;
    position: relative;
    z-index: 1;
    flex: none;
    max-height: 80%;
    overflow-y: auto;
  }
  .notices > :global(:not(.still)) {
    margin-block-end: var(--s2);
  }
</style>
