<!-- Where the person is signed in. -->
<script lang="ts">
  import { saying } from '../../api/client.ts';
  import { api } from '../../api/routes.ts';
  import type { Login, Page } from '../../api/types.ts';
  import { date, dateTime } from '../../formats.ts';
  import Notice from '../../parts/Notice.svelte';
  import { accountText } from '#messages';
  import ActionMenu from '../../ui/ActionMenu.svelte';
  import Badge from '../../ui/Badge.svelte';
  import Button from '../../ui/Button.svelte';
  import ListItem from '../../ui/ListItem.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import type { Resource } from '../../ui/resource.svelte.ts';
  import Section from '../../ui/Section.svelte';
  import { toast } from '../../ui/toast.svelte.ts';

  let { sessions }: { sessions: Resource<Page<Login>> } = $props();
  const s = accountText.account;
  let problem = $state('');

  function factsOf({ browser, device, current, created_at, expires_at }: Login): string[] {
    return [
      browser && device ? s.browserOn({ browser, device }) : (browser ?? device),
      s.since({ when: dateTime(created_at) }),
      current ? null : s.until({ when: date(expires_at) }),
    ].filter((fact) => fact !== null);
  }
  async function end(id?: string): Promise<void> {
    problem = await (id ? api.endSession(id) : api.endOtherSessions()).then(() => '', saying);
    if (problem) return;
    toast.show(id ? s.ended : s.endedOthers);
    await sessions.load();
  }
</script>

<Section title={s.loginsTitle}>
  <Loaded resource={sessions}>
    {#snippet children({ items })}
      <ul>
        {#each items as login (login.id)}
          {const { id, current, created_at } = $derived(login)}
          {const started = $derived(dateTime(created_at))}
          {const facts = $derived(factsOf(login))}
          <ListItem title={facts[0] ?? ''} detail={facts.slice(1).join(' · ')}>
            {#if current}
              <Badge tone="good">{s.here}</Badge>
            {:else}
              {const actions = $derived([{ label: s.end, run: () => end(id) }])}
              <ActionMenu name={s.sessionActions({ when: started })} {actions} />
            {/if}
          </ListItem>
        {/each}
      </ul>
      {#if items.length > 1}<div><Button onclick={() => end()}>{s.endOthers}</Button></div>{/if}
    {/snippet}
  </Loaded>
  {#if problem}<Notice kind="bad" text={problem} />{/if}
</Section>
