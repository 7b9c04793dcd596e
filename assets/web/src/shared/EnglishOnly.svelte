<!-- Says that some content is in English. An English page does not need that. -->
<script lang="ts">
  import { englishOnly } from '#messages';
  import { locale } from '../lib/locale.ts';

  let { what }: { what: 'kits' | 'questions' } = $props();
</script>

{#if locale.language !== 'en'}<p class="small soft">{englishOnly[what]}</p>{/if}
