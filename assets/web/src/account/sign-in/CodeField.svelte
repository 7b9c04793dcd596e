<!-- The code of two-factor authentication, and what to do without one. -->
<script lang="ts">
  import { entryText } from '#messages';
  import Disclosure from '../../ui/Disclosure.svelte';
  import TextField from '../../ui/TextField.svelte';

  let { value = $bindable(), error }: { value: string; error: string | undefined } = $props();
  const s = entryText.signIn;
</script>

<TextField
  code
  name="code"
  label={s.code}
  about={s.codeAbout}
  autocomplete="one-time-code"
  {error}
  bind:value
/>
<div class="small">
  <Disclosure title={s.codeLost}><p class="soft">{s.codeLostAbout}</p></Disclosure>
</div>
