<!-- A button, or with `href` a link that looks like one. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLAttributes } from 'svelte/elements';

  interface Props extends HTMLAttributes<HTMLElement> {
    variant?: 'plain' | 'primary' | 'quiet' | 'danger';
    big?: boolean;
    href?: string;
    download?: string | boolean;
    target?: '_blank';
    name?: string;
    submit?: boolean;
    // The id of the form that it submits, if it is outside that form.
    form?: string;
    // Ignores clicks. Unlike a disabled button, it keeps the focus.
    busy?: boolean;
    children: Snippet;
  }
  let {
    variant = 'plain',
    big = false,
    href,
    submit = false,
    busy = false,
    onclick,
    children,
    ...attributes
  }: Props = $props();
  let classes = $derived(['button', variant, { big }]);
</script>

{#if href}
  <a {...attributes} class={classes} {href} {onclick}>{@render children()}</a>
{:else}
  <button
    {...attributes}
    class={classes}
    type={submit ? 'submit' : 'button'}
    aria-disabled={busy || undefined}
    onclick={(event) => (busy ? event.preventDefault() : onclick?.(event))}
  >
    {@render children()}
  </button>
{/if}
