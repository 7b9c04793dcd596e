<!-- A labelled choice from a list. -->
<script lang="ts" generics="Value extends string | number">
  import Field from '../parts/Field.svelte';

  interface Props {
    name: string;
    label: string;
    value: Value;
    options: readonly { value: Value; label: string }[];
    about?: string;
    error?: string | undefined;
  }
  let { value = $bindable(), options, ...field }: Props = $props();
</script>

<Field {...field}>
  {#snippet children(wiring)}
    <select {...wiring} class="input" bind:value>
      {#each options as option (option.value)}
        <option value={option.value}>{option.label}</option>
      {/each}
    </select>
  {/snippet}
</Field>
