<!-- One kind of a person's work, above the field that hands it over. -->
<script lang="ts" module>
  import type { SubstituteStatus } from '../api/staffing.ts';

  export interface WorkItem {
    title: string;
    // Empty ones are left out.
    facts: readonly (string | false | null)[];
    status?: SubstituteStatus | null;
  }
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import { staffingText } from '#messages';
  import Disclosure from '../../ui/Disclosure.svelte';
  import StatusBadge from './StatusBadge.svelte';

  let { title, items, children }: { title: string; items: WorkItem[]; children: Snippet } =
    $props();
  const SHOWN = 4;
</script>

{#snippet list(rows: WorkItem[])}
  <ul>
    {#each rows as row, n (n)}
      <li>
        <p>
          <bdi>{row.title}</bdi>
          <span class="small soft">{row.facts.filter(Boolean).join('\u00a0· ')}</span>
        </p>
        {#if row.status}<StatusBadge status={row.status} />{/if}
      </li>
    {/each}
  </ul>
{/snippet}

{#if items.length > 0}
  <section class="stack tight" aria-label={title}>
    <h3>{title}</h3>
    {@render list(items.slice(0, SHOWN))}
    {#if items.length > SHOWN}
      <Disclosure title={staffingText.handover.others({ n: items.length - SHOWN })}>
        {@render list(items.slice(SHOWN))}
      </Disclosure>
    {/if}
    {@render children()}
  </section>
{/if}

<style>
  section {
    padding-block-start: var(--s3);
    border-block-start: 1px solid var(--line);
  }
  ul {
    margin: 0;
    padding: 0;
  }
  li {
    display: flex;
    align-items: baseline;
    gap: var(--s2);
    padding-block: 0.125rem;
    overflow-wrap: anywhere;
  }
  p {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: var(--s2);
    max-width: none;
  }
</style>
