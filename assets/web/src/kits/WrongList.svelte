<!-- What is wrong with a kit, place by place; on the page of the kit each place leads to its field. -->
<script lang="ts">
  import type { Wrong } from '../api/hiring.ts';
  import { filePlace, wordError } from '../lib/errorWording.ts';
  import { kits as s } from '#messages';
  import { placeName } from './places.ts';

  interface Props {
    items: readonly Wrong[];
    inFile?: boolean;
    onpick?: (place: string) => void;
  }
  let { items, inFile = false, onpick }: Props = $props();
  // So many are a start; the next ones move up as these go.
  const SHOWN = 8;
</script>

<ul>
  {#each items.slice(0, SHOWN) as one, n (n)}
    <li>
      {#if onpick}
        <button type="button" onclick={() => onpick?.(one.field)}>{placeName(one.field)}</button>
      {:else if one.field}
        <strong>{inFile && !(one.field in s.fields) ? filePlace(one.args ?? {}) : placeName(one.field)}</strong>
      {/if}
      <span class="soft">{wordError(one)}</span>
    </li>
  {/each}
</ul>
{#if items.length > SHOWN}<p class="small soft">{s.lacks.more({ n: items.length - SHOWN })}</p>{/if}

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s3);
    padding-block: var(--s1);
    overflow-wrap: anywhere;
  }
  button {
    min-height: var(--target);
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-weight: 560;
    text-align: start;
    text-decoration: underline;
    text-decoration-thickness: 0.06em;
    text-underline-offset: 0.2em;
    cursor: pointer;
  }
</style>
