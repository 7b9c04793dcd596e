<!-- A short status. Its text carries the meaning, and the tone only supports it. -->
<script lang="ts" module>
  export type Tone = 'neutral' | 'info' | 'good' | 'warn' | 'bad';
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';

  let { tone = 'neutral', children }: { tone?: Tone; children: Snippet } = $props();
</script>

<span class="badge {tone}">{@render children()}</span>
