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
    type?: 'text' | 'email' | 'url' | 'tel' | 'password' | 'date' | 'time';
    placeholder?: string;
    inputmode?: HTMLInputAttributes['inputmode'];
    maxlength?: number;
    hideLabel?: boolean;
    autocomplete?: HTMLInputAttributes['autocomplete'];
    readonly?: boolean;
  }
  let {
    value = $bindable(),
    rows,
    type = 'text',
    autocomplete,
    readonly = false,
    placeholder,
    inputmode,
    maxlength,
    ...field
  }: Props = $props();
  let attributes = $derived({ readonly, placeholder, inputmode, maxlength });
</script>

<Field {...field}>
  {#snippet children(wiring)}
    {#if rows}
      <textarea {...wiring} {...attributes} class="input" {rows} bind:value></textarea>
    {:else}
      <input {...wiring} {...attributes} class="input" {type} {autocomplete} bind:value />
    {/if}
  {/snippet}
</Field>
