<!-- The text that a program reads as its standard input. -->
<script lang="ts">
  import { inputText } from '#messages';
  import TextField from '../../ui/TextField.svelte';

  let { value = $bindable() }: { value: string } = $props();
</script>

<TextField name="input" label={inputText.label} rows={3} code bind:value />
