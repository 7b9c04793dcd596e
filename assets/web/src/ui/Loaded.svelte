<!-- Renders a resource once it is loaded. A failure is shown with a button to try again. -->
<script lang="ts" generics="Value">
  import type { Snippet } from 'svelte';
  import Notice from '../parts/Notice.svelte';
  import { t } from '#messages';
  import Button from './Button.svelte';
  import type { Resource } from './resource.svelte.ts';

  let { resource, children }: { resource: Resource<Value>; children: Snippet<[Value]> } = $props();
  let busy = $state(false);

  async function retry(): Promise<void> {
    busy = true;
    await resource.load();
    busy = false;
  }
</script>

{#if resource.problem}
  <Notice kind="bad" text={resource.problem}>
    <Button {busy} onclick={retry}>{t.retry}</Button>
  </Notice>
{/if}
{#if resource.value !== null}
  {@render children(resource.value)}
{:else if !resource.problem}
  <p class="soft" role="status">{t.loading}</p>
{/if}
