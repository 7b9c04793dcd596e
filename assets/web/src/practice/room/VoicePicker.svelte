<!-- Choosing and hearing the interviewer's voice, or why there is none and what to do. -->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import Notice from '../../parts/Notice.svelte';
  import { session } from '../../session.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import Select from '../../ui/Select.svelte';
  import { practiceText } from '#messages';
  import { aloud } from './aloud.svelte.ts';
  import { INSTALLED_VOICE_ID, languageOf, platformOf, type Voice, voiceId } from './voices.ts';
  import { regionName } from '../../formats.ts';

  const s = practiceText.voice;
  const install = s.install[platformOf(navigator.userAgent)];
  let options = $derived([
    ...(aloud.isInstalled ? [{ value: INSTALLED_VOICE_ID, label: s.installed }] : []),
    ...aloud.voices.map((voice) => ({ value: voiceId(voice), label: label(voice) })),
  ]);

  function label(voice: Voice): string {
    const region = /-([A-Z]{2})$/.exec(languageOf(voice))?.[1];
    return region && !/English/.test(voice.name)
      ? `${voice.name} · ${regionName(region)}`
      : voice.name;
  }

  function choose(id: string): void {
    aloud.choose(id);
    void aloud.say(s.sample);
  }
</script>

{#if aloud.isInstalled && aloud.choices === 1}
  <div><Button onclick={() => aloud.say(s.sample)}><Play />{s.hearVoice}</Button></div>
{:else if aloud.voiceId}
  <div class="picker">
    <Select name="voice" label={s.label} value={aloud.voiceId} {options} onchange={choose} />
    <Button onclick={() => aloud.say(s.sample)}><Play />{s.hear}</Button>
  </div>
{/if}
{#if aloud.problem === 'failed'}
  <Notice kind="warn" text="{s.failed} {aloud.choices > 1 ? s.chooseAnother : ''}" />
{:else if aloud.problem}
  <Disclosure title={s.onScreen}>
    <p class="small soft">{s[aloud.problem]} {install}</p>
    <p class="small soft">
      {#if session.me?.role === 'admin'}<a href="/operation#models">
          {s.installOnServer}
        </a>{:else}{s.askAdmin}{/if}
    </p>
  </Disclosure>
{/if}

<style>
  .picker {
    display: grid;
    grid-template-columns: minmax(0, 20rem) max-content;
    align-items: end;
    gap: var(--s2);
  }
</style>
