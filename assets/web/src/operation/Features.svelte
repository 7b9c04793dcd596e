<!-- Whether email, calls, speech and the content model are on, and the next step if not. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { api } from '../api/admin.ts';
  import { features as s } from '../strings/features.ts';
  import Fault from './Fault.svelte';
  import { still } from './still.ts';
  import { Watch } from './watch.svelte.ts';

  const FEATURES = [
    { name: 'email', href: '/services' },
    { name: 'calls', href: '/help/calls#set-up-the-network' },
    { name: 'speech', href: '/operation#models' },
    { name: 'content_model', href: '/operation#models' },
  ] as const;
  // A model may be installed while the page is open.
  const READ_MS = 10_000;
  const watch = new Watch(api.features, READ_MS, { change: still });
  onMount(() => watch.begin());
</script>

<section class="card stack" aria-labelledby="features">
  <h2 id="features">{s.title}</h2>
  {#if watch.found}
    <ul>
      {#each FEATURES as { name, href } (name)}
        {@const isOn = watch.found[name]}
        <li class="stack tight" data-feature={name}>
          <div class="row">
            <h3>{s[name].name}</h3>
            <span class="badge" class:good={isOn}>{isOn ? s.on : s.off}</span>
          </div>
          <p class="soft">{isOn ? s[name].on : s[name].off}</p>
          {#if !isOn}<a class="button" {href}>{s[name].next}</a>{/if}
        </li>
      {/each}
    </ul>
  {:else}
    <Fault trouble={watch.trouble} />
  {/if}
</section>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 13rem), 1fr));
    gap: var(--s5);
  }
  .button {
    align-self: flex-start;
    margin-block-start: auto;
  }
</style>
