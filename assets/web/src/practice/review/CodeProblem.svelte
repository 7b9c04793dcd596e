<!-- Says that the code of a practice could not be loaded, and offers to load it again. -->
<script lang="ts">
  import Notice from '../../parts/Notice.svelte';
  import { reviewText as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import type { CodeLoader } from './codeLoader.svelte.ts';

  let { code }: { code: CodeLoader } = $props();
</script>

{#if code.problem}
  <Notice kind="bad" text={s.code.notLoaded({ reason: code.problem })}>
    <Button onclick={() => code.load()}>{s.code.reload}</Button>
  </Notice>
{/if}
