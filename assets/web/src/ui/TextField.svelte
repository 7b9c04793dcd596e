<!-- A labelled text input, or with `rows` a text area. -->
<script lang="ts">
  import type { HTMLInputAttributes } from 'svelte/elements';
  import Field from '../parts/Field.svelte';

  interface Props {
    name: string;
    label: string;
    value: string;
    about?: string;
    error?: string | undefined;
    optional?: boolean;
    rows?: number;
    type?: 'text' | 'email';
    autocomplete?: HTMLInputAttributes['autocomplete'];
    readonly?: boolean;
  }
  let {
    value = $bindable(),
    rows,
    type = 'text',
    autocomplete,
    readonly = false,
    ...field
  }: Props = $props();
</script>

<Field {...field}>
  {#snippet children(wiring)}
    {#if rows}
      <textarea {...wiring} class="input" {rows} {readonly} bind:value></textarea>
    {:else}
      <input {...wiring} class="input" {type} {autocomplete} {readonly} bind:value />
    {/if}
  {/snippet}
</Field>
