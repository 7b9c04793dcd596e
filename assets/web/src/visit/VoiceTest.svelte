<!-- Whether the microphone works, tried before the interview. What it hears stays on this device. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import { saying } from '../api/client.ts';
  import Level from '../speech/Level.svelte';
  import { type Microphone, openMicrophone } from '../speech/microphone.ts';
  import { spoken, t } from '#messages';

  const s = spoken.test;
  // Louder than a quiet room, for about a second of speech.
  const LOUD = 0.45;
  const PIECES = 12;
  // How much of the level is left a piece of sound later: a meter that jumps cannot be read.
  const FALL = 0.8;

  let phase = $state<'off' | 'asking' | 'on'>('off');
  let level = $state(0);
  let loud = $state(0);
  let trouble = $state('');
  let heard = $derived(loud >= PIECES);
  let microphone: Microphone | null = null;
  // Counts the presses: a microphone that is granted after the next one is closed again.
  let turn = 0;

  async function press(): Promise<void> {
    if (phase !== 'off') return close();
    phase = 'asking';
    [loud, trouble] = [0, ''];
    const own = (turn += 1);
    try {
      const opened = await openMicrophone((_pcm, now) => hear(now), close);
      if (own !== turn) return opened.close();
      microphone = opened;
      phase = 'on';
    } catch (error) {
      if (own !== turn) return;
      trouble = saying(error);
      phase = 'off';
    }
  }
  function hear(now: number): void {
    level = Math.max(now, level * FALL);
    if (now > LOUD) loud += 1;
  }
  function close(): void {
    turn += 1;
    microphone?.close();
    microphone = null;
    phase = 'off';
    level = 0;
  }
  // The interview begins, or the page is left.
  onDestroy(close);
</script>

<section class="card stack tight" aria-labelledby="voice">
  <h2 id="voice">{s.title}</h2>
  <p role="status" data-voice={heard ? 'heard' : phase}>
    {trouble || (heard ? s.heard : phase === 'off' ? s.about : s.phases[phase])}
  </p>
  {#if phase === 'on'}<Level value={level} />{/if}
  <div>
    <button class="button" type="button" onclick={press}
      >{phase === 'off' ? (heard ? t.retry : s.begin) : s.end}</button
    >
  </div>
</section>
