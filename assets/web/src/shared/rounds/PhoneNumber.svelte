<!-- The number to call for a phone interview. -->
<script lang="ts">
  import { dialLink } from './format.ts';

  let { phone }: { phone: string } = $props();
  let href = $derived(dialLink(phone));
</script>

{#if href}<a class="number" dir="ltr" {href}>{phone}</a>{:else}<bdi>{phone}</bdi>{/if}
