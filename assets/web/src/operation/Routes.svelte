<!-- Which requests fail or take long, and numbers for whoever wants to know more. They keep the
     order in which they were asked for, so that nobody loses their line. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Overview, RouteFigures } from '../api/types.ts';
  import { dateTime, number } from '../formats.ts';
  import Wide from '../parts/Wide.svelte';
  import { operation } from '#messages';
  import Disclosure from '../ui/Disclosure.svelte';
  import Section from '../ui/Section.svelte';
  import { milliseconds } from './figures.ts';
  import { inOrder, isBad, keyOf, type Order, orderedBy, ORDERS } from './order.ts';

  let { overview }: { overview: Overview } = $props();
  const s = operation.routes;
  let order = $state<Order>('failing');
  let keys = $state.raw<readonly string[]>([]);
  // Another node, or one that has started again, counts anew.
  let counter = $derived(`${overview.node} ${overview.started_at}`);
  $effect.pre(() => {
    void counter;
    keys = orderedBy(order, untrack(() => overview.routes));
  });
  let routes = $derived(inOrder(keys, overview.routes));
  let bad = $derived(routes.filter(isBad));
  const ms = (value: number | null): string => (value === null ? '–' : milliseconds(value));
</script>

<Section title={s.title}>
  {#if bad.length > 0}
    {@render table(s.title, bad)}
  {:else}
    <p>{s.none}</p>
  {/if}
  <Disclosure title={s.all}>
    <div class="row apart">
      <p class="small soft">{s.about({ node: overview.node, when: dateTime(overview.started_at) })}</p>
      <label class="row">
        {s.order}
        <select class="input" bind:value={order}>
          {#each ORDERS as one (one)}<option value={one}>{s.orders[one]}</option>{/each}
        </select>
      </label>
    </div>
    {@render table(s.all, routes)}
  </Disclosure>
</Section>

{#snippet table(label: string, rows: readonly RouteFigures[])}
  <Wide {label}>
    <table>
      <thead>
        <tr>
          <th scope="col">{s.route}</th>
          <th scope="col" class="end">{s.count}</th>
          <th scope="col" class="end">{s.errors}</th>
          <th scope="col" class="end">{s.half}</th>
          <th scope="col" class="end">{s.most}</th>
          <th scope="col" class="end">{s.slow}</th>
        </tr>
      </thead>
      <tbody>
        {#each rows as one (keyOf(one))}
          <tr>
            <th scope="row"><code>{one.method} {one.route}</code></th>
            <td class="end">{number(one.count)}</td>
            <td class="end">
              {#if one.errors > 0}<span class="badge bad">{number(one.errors)}</span>{:else}0{/if}
            </td>
            <td class="end">{ms(one.p50_ms)}</td>
            <td class="end">{ms(one.p95_ms)}</td>
            <td class="end">{ms(one.p99_ms)}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  </Wide>
{/snippet}

<style>
  .input {
    width: auto;
  }
  th,
  td {
    white-space: nowrap;
  }
  tbody th {
    color: var(--ink);
    min-width: 12rem;
    font-weight: 400;
    white-space: normal;
    overflow-wrap: anywhere;
  }
</style>
