<!-- Another participant's shared screen. -->
<script lang="ts">
  import { callText as s } from '#messages';
  import Video from './Video.svelte';

  let { name, stream }: { name: string; stream: MediaStream | null } = $props();
  let figure = $state<HTMLElement>();

  function toggleFullScreen(): void {
    void (document.fullscreenElement ? document.exitFullscreen() : figure?.requestFullscreen());
  }
</script>

<figure bind:this={figure}>
  {#if stream}
    <Video source={stream} />
  {:else}
    <p class="small">{s.screenPaused}</p>
  {/if}
  {#if document.fullscreenEnabled}
    <button class="button" type="button" onclick={toggleFullScreen}>{s.fullScreen}</button>
  {/if}
  <figcaption>{s.screenOf({ name })}</figcaption>
</figure>

<style>
  figure {
    position: relative;
    display: grid;
    flex: 1;
    place-items: center;
    min-width: 0;
    overflow: hidden;
    border-radius: var(--round-big);
    background: #222b27;
    color: #fff;
  }
  .button {
    position: absolute;
    inset-block-start: var(--s2);
    inset-inline-end: var(--s2);
  }
  figcaption {
    position: absolute;
    inset-block-end: var(--s1);
    inset-inline-start: var(--s1);
    padding: 0.0625rem 0.375rem;
    border-radius: 0.375rem;
    background: rgb(11 14 13 / 0.72);
    font-size: 0.78125rem;
  }
</style>
