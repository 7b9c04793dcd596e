<!-- A calm sentence about something that went well, needs care, or failed. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { t } from '#messages';

  interface Props {
    kind?: 'info' | 'good' | 'warn' | 'bad';
    text?: string;
    requestId?: string | undefined;
    children?: Snippet;
  }
  let { kind = 'info', text, requestId, children }: Props = $props();
</script>

<div class="notice {kind}" role={kind === 'bad' ? 'alert' : 'status'}>
  {#if text}<p>{text}</p>{/if}
  {#if requestId}<p class="small number">{t.requestId({ id: requestId })}</p>{/if}
  {@render children?.()}
</div>

<style>
  .notice {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--s2) var(--s4);
    padding: 0.75rem 1rem;
    border-radius: var(--round);
    background: var(--sunken);
    color: var(--ink);
  }
  .good {
    background: var(--accent-soft);
  }
  .warn {
    background: var(--warn-soft);
  }
  .bad {
    background: var(--bad-soft);
  }
</style>
