<!-- The screen before a mock interview, and before a practice without a style. -->
<script lang="ts">
  import { locale } from '../../lib/locale.ts';
  import { mainQuestions } from '../../room/fold.ts';
  import Checkbox from '../../ui/Checkbox.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import { aloud } from './aloud.svelte.ts';
  import { interviewerText, practiceText as s } from '#messages';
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

  let hasVoices = $derived(isMock && answering.voiceOn && aloud.possible);
  let hasMicrophones = $derived(isMock && answering.speaks && answering.microphones.hasChoice);
  let showsSound = $state(false);

  $effect(() => {
    if (isSilent) showsSound = true;
  });
  $effect(() => {
    if (hasVoices) aloud.prepare(isPaused ? interviewerText.welcomeBack : interviewerText.greeting);
  });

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
  {#if isMock}
    <p>{answering.speaks ? s.mockSpoken({ waits: answering.isPatient }) : s.mockTyped}</p>
    <CoachComments interview={room.id} />
  {/if}
  {#if !isPaused && !locale.language.startsWith('en')}<p class="soft">{s.english}</p>{/if}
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
  {#snippet below()}
    {#if isMock && answering.speaks}
      <Checkbox
        label={s.patient}
        about={s.patientAbout}
        checked={answering.isPatient}
        onchange={(checked) => answering.setPatient(checked)}
      />
    {/if}
    {#if isMock && answering.voiceOn && !aloud.possible}<VoicePicker />{/if}
    {#if hasVoices || hasMicrophones}
      <Disclosure title={s.soundSettings} bind:open={showsSound}>
        {#if hasVoices}<VoicePicker />{/if}
        {#if hasMicrophones}<MicrophonePicker microphones={answering.microphones} />{/if}
      </Disclosure>
    {/if}
  {/snippet}
</Prompt>
