<!-- A large button with an icon, a title and one line of detail. -->
<script lang="ts">
  import type { Component } from 'svelte';
  import type { HTMLButtonAttributes } from 'svelte/elements';

  interface Props extends HTMLButtonAttributes {
    icon: Component;
    name: string;
    // Where it differs from the page's.
    nameLanguage?: string | undefined;
    detail: string;
  }
  let { icon: Icon, name, nameLanguage, detail, ...attributes }: Props = $props();
</script>

<button {...attributes} type="button">
  <span class="icon"><Icon /></span>
  <span class="text">
    <span class="name" lang={nameLanguage}>{name}</span>
    <span class="small soft">{detail}</span>
  </span>
</button>

<style>
  button {
    display: flex;
    align-items: center;
    gap: var(--s3);
    min-width: 0;
    padding: var(--s3) 0.875rem;
    border: 1px solid var(--line);
    border-radius: var(--round-big);
    background: var(--card);
    text-align: start;
    cursor: pointer;
    transition: border-color var(--quick);
  }
  button:hover,
  [aria-busy='true'] {
    border-color: var(--accent);
  }
  .icon {
    display: grid;
    flex: none;
    place-items: center;
    width: 2.125rem;
    height: 2.125rem;
    border-radius: 0.5rem;
    background: var(--accent-soft);
    color: var(--accent);
  }
  .text {
    display: grid;
    min-width: 0;
  }
  .name {
    font-weight: 580;
    overflow-wrap: anywhere;
  }
  @media (max-width: 36rem) {
    button {
      padding: 0.625rem var(--s3);
    }
    .icon {
      display: none;
    }
  }
</style>
