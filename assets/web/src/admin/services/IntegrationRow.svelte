<!-- The layout of a row on the Integrations page. -->
<script lang="ts">
  import type { Component, Snippet } from 'svelte';
  import { services as s } from '#messages';
  import Badge from '../../ui/Badge.svelte';

  interface Props {
    Icon: Component;
    title: string;
    detail: string;
    isOn: boolean;
    isFailing?: boolean;
    // Its buttons.
    children: Snippet;
    below?: Snippet;
  }
  let { Icon, title, detail, isOn, isFailing = false, children, below }: Props = $props();
</script>

<li class="stack tight">
  <div class="line">
    <span class="icon"><Icon /></span>
    <div class="text">
      <div class="row">
        <h2>{title}</h2>
        {#if !isOn}<Badge>{s.off}</Badge>
        {:else if isFailing}<Badge tone="bad">{s.failing}</Badge>
        {:else}<Badge tone="good">{s.on}</Badge>{/if}
      </div>
      <p class="small soft">{detail}</p>
    </div>
    <div class="row">{@render children()}</div>
  </div>
  {@render below?.()}
</li>

<style>
  li {
    padding-block: var(--s3);
  }
  li:not(:first-child) {
    border-block-start: 1px solid var(--line);
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2) var(--s3);
  }
  .icon {
    display: grid;
    place-items: center;
    width: 2.25rem;
    height: 2.25rem;
    border-radius: var(--round);
    background: var(--sunken);
    color: var(--ink-soft);
  }
  .text {
    flex: 1 1 11rem;
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: var(--body);
  }
  @media (max-width: 40rem) {
    .icon {
      display: none;
    }
  }
</style>
