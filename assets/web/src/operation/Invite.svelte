<!-- Lets another machine into the cluster: a token, in what is typed there. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { api } from '../shared/api/admin.ts';
  import type { JoinToken, Overview } from '../api/types.ts';
  import { clock } from '../formats.ts';
  import CopyText from '../parts/CopyText.svelte';
  import Modal from '../parts/Modal.svelte';
  import Notice from '../parts/Notice.svelte';
  import { operation, t } from '#messages';
  import { Act } from './act.svelte.ts';
  import Fault from './Fault.svelte';
  import { isOnlyHere } from './nodes.ts';

  let { open = $bindable(), overview }: { open: boolean; overview: Overview } = $props();
  const s = operation.cluster;
  const act = new Act();
  let token = $state.raw<JoinToken | null>(null);
  let address = $derived(
    overview.cluster.nodes.find(({ id }) => id === overview.cluster.leader)?.address ?? '',
  );

  let lines = $derived.by(() => {
    if (!token) return '';
    const join = `greenroom cluster join ${token.url} --token ${token.token}`;
    const hasLocalCa = ['local_authority', 'acme'].includes(overview.certificate.by ?? '');
    const isOwn = hasLocalCa && !token.acme_certificate && token.url.startsWith('https:');
    const download = `curl --insecure --output /tmp/greenroom.crt ${token.url}/trust/greenroom.crt`;
    return isOwn ? `${download}\n${join} --ca /tmp/greenroom.crt` : join;
  });

  const make = (): Promise<boolean> => act.run(async () => void (token = await api.joinToken()));
  // Each time another one: it lets one machine in.
  $effect(() => {
    token = null;
    if (open) untrack(() => void make());
  });
</script>

<Modal bind:open title={s.invite} firm>
  {#if token}
    <p>{s.inviteAbout({ until: clock(token.expires_at) })}</p>
    {#if isOnlyHere(overview)}<Notice kind="warn" text={s.inviteHere({ address })} />{/if}
    <CopyText label={s.inviteLines} value={lines} rows={5} primary />
    <p class="small"><a href="/help/three-nodes" target="_blank">{s.inviteHow}</a></p>
  {:else if act.trouble}
    <Fault trouble={act.trouble} />
    <div><button class="button" type="button" onclick={make}>{t.retry}</button></div>
  {:else}
    <p class="soft" role="status">{s.inviteMaking}</p>
  {/if}
</Modal>
