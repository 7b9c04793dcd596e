<!-- A position's public page. With a token after the #, it completes an application. -->
<script lang="ts">
  import { applications } from '../api/applications.ts';
  import CompleteApplication from '../apply/CompleteApplication.svelte';
  import RequestLink from '../apply/RequestLink.svelte';
  import Screen from '../apply/Screen.svelte';
  import { router } from '../router.svelte.ts';
  import { applyText as s } from '../strings/apply.ts';
  import Loaded from '../ui/Loaded.svelte';
  import { Resource } from '../ui/resource.svelte.ts';

  let { id }: { id: string } = $props();
  let token = $derived(router.token.slice(1));
  let page = $derived(
    new Resource(async () => {
      const link = token ? await applications.link(token) : null;
      const opening = await applications.opening(link?.position_id ?? id);
      return { link, opening, others: opening ? [] : (await applications.openings()).items };
    }),
  );
  const reload = (): Promise<void> => page.load();
</script>

<Loaded resource={page}>
  {#snippet children({ link, opening, others })}
    {#if opening && link}
      <CompleteApplication {opening} {link} {token} onstale={reload} />
    {:else if opening}
      <RequestLink {opening} isExpired={token !== ''} onclosed={reload} />
    {:else}
      <Screen organisation={others[0]?.organisation} title={s.closed} about={s.closedText}>
        {#if others.length > 0}
          <h2>{s.others}</h2>
          <ul class="stack">
            {#each others as other (other.id)}
              <li><a href="/apply/{other.id}">{other.title}</a></li>
            {/each}
          </ul>
        {/if}
      </Screen>
    {/if}
  {/snippet}
</Loaded>
