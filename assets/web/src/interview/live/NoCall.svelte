<!-- The stage without video: where the interview takes place, and who has this page open. -->
<script lang="ts">
  import ExternalLink from '@lucide/svelte/icons/external-link';
  import { callText, live, t, visit } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Lazy from '../../ui/Lazy.svelte';
  import Avatar from '../../ui/Avatar.svelte';
  import type { Meeting } from './meeting.svelte.ts';

  let { meeting }: { meeting: Meeting } = $props();
  const s = live.stage;
  let present = $derived(meeting.others((one) => one.part !== 'observer'));
  let calling = $derived(meeting.others((one) => one.in_call));
  let text = $derived.by(() => {
    if (meeting.over) return s.ended;
    if (meeting.call.phase === 'connecting') return callText.joining;
    if (calling.length > 0) return live.lobby.inCall({ people: calling, count: calling.length });
    if (meeting.link) return s.elsewhere;
    return meeting.place
      ? t.labelled({ label: visit.lobby.place, value: meeting.place })
      : s.noCall;
  });
  let offersCall = $derived(
    meeting.mode === 'page' && !meeting.noCall && (calling.length > 0 || !meeting.place),
  );
</script>

{#if meeting.isOffline && meeting.room.view.asks && calling.length === 0 && !meeting.over}
  <Lazy quiet load={() => import('./OfflineStage.svelte')}>
    {#snippet children(OfflineStage)}<OfflineStage {meeting} />{/snippet}
  </Lazy>
{:else}
  <div class="empty">
    <ul>
      {#each present as name, n (n)}<li><Avatar {name} /><bdi>{name}</bdi></li>{/each}
    </ul>
    <p role="status">{text}</p>
    {#if !meeting.over}
      <div class="row">
        {#if meeting.link}
          <a class="button" href={meeting.link} target="_blank" rel="noopener noreferrer">
            {visit.lobby.meet}<ExternalLink />
          </a>
        {/if}
        {#if offersCall}<Button onclick={() => meeting.join('call')}>{s.joinCall}</Button>{/if}
      </div>
    {/if}
  </div>
{/if}

<style>
  .empty {
    --avatar: 4rem;
    display: flex;
    flex: 1;
    flex-direction: column;
    align-items: center;
    justify-content: safe center;
    gap: var(--s3);
    min-width: 0;
    padding: var(--s3);
    overflow: hidden;
    border-radius: var(--round-big);
    background: #222b27;
    color: #dfe7e3;
    text-align: center;
    overflow-wrap: anywhere;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: var(--s5);
  }
  li {
    display: grid;
    justify-items: center;
    gap: var(--s1);
    max-width: 10rem;
  }
  @container stage (max-height: 18rem) {
    ul {
      display: none;
    }
  }
</style>
