<!-- Plays the other participants' audio, and resumes it when the system has paused it, as for a
     phone call or an unplugged headset. -->
<script lang="ts">
  import Notice from '../../parts/Notice.svelte';
  import { callNetwork as s } from '#messages';
  import { SEATS } from './protocol.ts';

  // A system that pauses the sound again at once must not cause a busy loop.
  const RESUME_MS = 500;

  let { streams, speaker }: { streams: MediaStream[] | undefined; speaker: string } = $props();
  const players = Array.from({ length: SEATS }, () => new Audio());

  let isBlocked = $state(false);

  function play(): void {
    isBlocked = false;
    for (const player of players.filter(({ srcObject, ended }) => srcObject && !ended)) {
      player.play().catch((error: Error) => (isBlocked ||= error.name === 'NotAllowedError'));
    }
  }

  $effect(() => {
    if (!streams) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const resume = (): void => {
      clearTimeout(timer);
      timer = setTimeout(play, RESUME_MS);
    };
    players.forEach((player, seat) => {
      player.srcObject = streams[seat] ?? null;
      player.onpause = resume;
    });
    play();
    return () => {
      clearTimeout(timer);
      for (const player of players) [player.onpause, player.srcObject] = [null, null];
    };
  });
  $effect(() => {
    // If the speaker is unplugged, the default one stays in use.
    for (const player of players) player.setSinkId?.(speaker).catch(() => undefined);
  });
</script>

<svelte:document onvisibilitychange={play} />

{#if isBlocked}
  <Notice kind="warn" text={s.soundBlocked}>
    <button class="button" type="button" onclick={play}>{s.play}</button>
  </Notice>
{/if}
