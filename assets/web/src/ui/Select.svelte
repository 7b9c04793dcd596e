<!-- A labelled choice from a list. -->
<script lang="ts" generics="Value extends string | number">
  import Field from '../parts/Field.svelte';

  interface Props {
    name: string;
    label: string;
    value: Value;
    options: readonly { value: Value; label: string; lang?: string }[];
    about?: string;
    error?: string | undefined;
    hideLabel?: boolean;
    disabled?: boolean;
    onchange?: (value: Value) => void;
  }
  let { value = $bindable(), options, disabled = false, onchange, ...field }: Props = $props();

  function choose(chosen: Value): void {
    value = chosen;
    onchange?.(chosen);
  }
</script>

<Field {...field}>
  {#snippet children(wiring)}
    <select {...wiring} class="input" {disabled} bind:value={() => value, choose}>
      {#each options as option (option.value)}
        <option value={option.value} lang={option.lang}>{option.label}</option>
      {/each}
    </select>
  {/snippet}
</Field>
