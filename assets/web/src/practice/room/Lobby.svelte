<!-- The screen before a mock interview, and before a practice without a style. -->
<script lang="ts">
  import Keyboard from '@lucide/svelte/icons/keyboard';
  import Languages from '@lucide/svelte/icons/languages';
  import MessageCircle from '@lucide/svelte/icons/message-circle';
  import Mic from '@lucide/svelte/icons/mic';
  import Timer from '@lucide/svelte/icons/timer';
  import Volume2 from '@lucide/svelte/icons/volume-2';
  import { mainQuestions } from '../../room/fold.ts';
  import Checkbox from '../../ui/Checkbox.svelte';
  import { aloud } from './aloud.svelte.ts';
  import { practiceText as s } from '#messages';
  import type { Answering } from './answering.svelte.ts';
  import CoachComments from './CoachComments.svelte';
  import type { Flow } from './flow.svelte.ts';
  import LlmNotice from './LlmNotice.svelte';
  import MicrophonePicker from './MicrophonePicker.svelte';
  import Prompt from './Prompt.svelte';
  import SpeechNote from './SpeechNote.svelte';
  import type { SpeechStatus } from './speechStatus.svelte.ts';
  import VoicePicker from './VoicePicker.svelte';

  interface Props {
    flow: Flow;
    answering: Answering;
    speech: SpeechStatus;
  }
  let { flow, answering, speech }: Props = $props();

  let { room, isMock } = $derived(flow);
  let count = $derived(mainQuestions(room.view).length);
  let isPaused = $derived(room.view.state === 'live');
  let text = $derived.by(() => {
    if (isPaused) return { title: s.paused, about: '', action: s.resume };
    if (isMock) return { title: s.mock, about: s.mockAbout({ count }), action: s.startMock };
    return { title: s.ready, about: s.readyAbout({ count }), action: s.start };
  });

  let isSilent = $derived(isMock && answering.voiceOn && aloud.problem === 'failed');
  let isChecking = $state(false);
  let problem = $state('');

  async function start(): Promise<void> {
    if (isChecking) return;
    if (isSilent) answering.toggleVoice();
    isChecking = true;
    if (answering.voiceOn) await aloud.check();
    // Decided now: choosing another voice while the interviewer loads must not start the interview.
    const hasVoiceFailed = isSilent;

    problem = '';
    if (isMock) await answering.loadInterviewer().catch(() => (problem = s.notLoaded));
    isChecking = false;
    if (!hasVoiceFailed && !problem) flow.start();
  }
</script>

<Prompt title={text.title} problem={problem || room.refusal}>
  {#if text.about}<p class="soft">{text.about}</p>{/if}
  <ul class="stack tight">
    {#if isMock}
      {#if aloud.possible && answering.voiceOn && !isSilent}<li><Volume2 />{s.mockAloud}</li>{/if}
      {#if answering.speaks}
        <li><Mic />{s.mockSpoken({ waits: answering.isPatient })}</li>
      {:else}
        <li><Keyboard />{s.mockTyped}</li>
      {/if}
      <li><MessageCircle />{s.mockRequests({ speaks: answering.speaks })}</li>
      <li>
        <Timer />{answering.isPatient && answering.speaks
          ? s.mockUntimed
          : s.mockTime({ minutes: answering.limit / 60 })}
      </li>
    {/if}
    {#if !isPaused}<li><Languages />{s.english}</li>{/if}
  </ul>
  {#if isMock && answering.speaks}
    <Checkbox
      label={s.patient}
      about={s.patientAbout}
      checked={answering.isPatient}
      onchange={(checked) => answering.setPatient(checked)}
    />
  {/if}
  {#if isMock}<CoachComments interview={room.id} />{/if}
  {#if isMock && answering.voiceOn}<VoicePicker />{/if}
  {#if isMock && answering.speaks}<MicrophonePicker microphones={answering.microphones} />{/if}
  {#if isMock && !isPaused}
    <SpeechNote {speech} listening={answering.listening} />
    <LlmNotice />
  {/if}
  {#snippet actions()}
    <button
      class="button primary big"
      type="button"
      aria-disabled={room.starting || isChecking}
      onclick={start}
    >
      {isSilent ? s.voice.goWithout : text.action}
    </button>
  {/snippet}
</Prompt>

<style>
  li {
    display: flex;
    gap: var(--s3);
  }
  li :global(svg) {
    flex: none;
    height: 1lh;
    color: var(--ink-soft);
  }
</style>
