<!-- The wording that an answer was given to, if the coach has changed it since. -->
<script lang="ts">
  import { wordingText as s } from '#messages';

  let { asked, current }: { asked: string | undefined; current: string } = $props();
</script>

{#if asked && asked !== current}<p class="small soft">{s.askedAs({ question: asked })}</p>{/if}
