<!-- A CV without text: the picture if the browser can show it, or else a hint to download it. -->
<script lang="ts">
  import type { CandidateCv } from '../api/candidates.ts';
  import { cvText as s } from '#messages';

  let { name, cv, url }: { name: string; cv: CandidateCv; url: string } = $props();
  // The time makes the browser load a replaced file.
  let src = $derived(
    `${url}${url.includes('?') ? '&' : '?'}inline=true&v=${Date.parse(cv.uploaded_at)}`,
  );
  let failed = $state('');
</script>

{#if cv.media_type.startsWith('image/') && failed !== src}
  <a href={src} target="_blank">
    <img {src} alt={s.of({ name })} onerror={() => (failed = src)} />
  </a>
{:else}
  <p class="soft">{s.noText}</p>
{/if}

<style>
  img {
    display: block;
    max-width: 100%;
    border: 1px solid var(--line);
    border-radius: var(--round);
    background: white;
    cursor: zoom-in;
  }
</style>
