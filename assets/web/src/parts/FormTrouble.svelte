<!-- The summing up above a form that could not be sent. -->
<script lang="ts">
  import { t } from '#messages';
  import type { Form } from './form.svelte.ts';
  import Notice from './Notice.svelte';

  let { form }: { form: Form } = $props();
  let count = $derived(Object.keys(form.errors).length);
</script>

{#if form.problem}
  <Notice kind="bad" text={form.problem.text} requestId={form.problem.requestId} />
{:else if count > 0}
  <Notice kind="bad" text={t.errors.summary({ n: count })} />
{/if}
