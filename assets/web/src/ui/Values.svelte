<!-- Labelled values in two columns. A list becomes bullets, and empty values are left out. -->
<script lang="ts">
  type Value = string | readonly string[] | null | undefined;
  interface Props {
    values: readonly (readonly [label: string, value: Value])[];
    // Of the values, where it differs from the page's.
    language?: string;
  }
  let { values, language }: Props = $props();
</script>

<dl>
  {#each values.filter(([, value]) => value?.length) as [label, value] (label)}
    <div>
      <dt class="soft">{label}</dt>
      <dd lang={language}>
        {#if typeof value === 'string'}
          {value}
        {:else}
          <ul class="bullets">
            {#each value ?? [] as item, index (index)}<li>{item}</li>{/each}
          </ul>
        {/if}
      </dd>
    </div>
  {/each}
</dl>

<style>
  dl {
    display: grid;
    gap: var(--s2);
  }
  div {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--s4);
    overflow-wrap: anywhere;
  }
  dt {
    flex: 0 1 15rem;
  }
  dd {
    flex: 1 1 16rem;
    max-width: 72ch;
  }
</style>
