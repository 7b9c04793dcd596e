<!-- Sends booking links. Candidates in different rounds get their offers one round at a time. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { hiring } from '../../api/hiring.ts';
  import { pipeline } from '../../shared/api/pipeline.ts';
  import type { Id } from '../../api/types.ts';
  import Modal from '../../parts/Modal.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { fewNames } from '../../shared/staffing/someNames.ts';
  import { linksText as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import { toast } from '../../ui/toast.svelte.ts';
  import { bookingApi, type LinksBody, type Recipient } from '../../shared/booking/api.ts';
  import LinksToCopy from './LinksToCopy.svelte';
  import OfferForm from './OfferForm.svelte';

  interface Props {
    positionId: Id;
    candidates: readonly Recipient[];
    onclose: () => void;
    ondone: () => unknown;
  }
  let { positionId, candidates, onclose, ondone }: Props = $props();
  const selected = untrack(() => [...candidates]);

  const data = new Resource(async () => {
    const [position, people] = await Promise.all([
      pipeline.position(positionId),
      hiring.interviewers(),
    ]);
    const ids = position.rounds.map(({ id }) => id);
    const placed = selected.map((one) => ({
      ...one,
      round: ids.find((id) => id === one.round) ?? ids[0] ?? null,
    }));
    const groups = ids.map((id) => placed.filter(({ round }) => round === id));
    return { position, colleagues: people.items, groups: groups.filter((one) => one.length > 0) };
  });

  let open = $state(true);
  let step = $state(0);
  let emailed = $state.raw<string[]>([]);
  let toCopy = $state.raw<{ name: string; url: string }[]>([]);
  let intro = $state<HTMLElement>();

  async function send(body: LinksBody): Promise<void> {
    const sent = await bookingApi.send(positionId, body);
    const links = sent.links.map(({ candidate, url }) => ({
      name: selected.find(({ id }) => id === candidate)?.name ?? '',
      url,
    }));
    if (sent.emailed) emailed = [...emailed, ...links.map(({ name }) => name)];
    else toCopy = [...toCopy, ...links];
    step += 1;
    if (step === data.value?.groups.length && toCopy.length === 0) open = false;
    await tick();
    intro?.focus();
  }

  // Links that were already created must still be shown.
  function cancel(): void {
    if (toCopy.length > 0) step = Infinity;
    else open = false;
  }

  function closed(): void {
    if (emailed.length > 0) toast.show(s.sent({ count: emailed.length, names: emailed }));
    if (step > 0) ondone();
    onclose();
  }
</script>

<Modal bind:open firm title={s.title({ n: selected.length })} onclose={closed}>
  <Loaded resource={data}>
    {#snippet children({ position, colleagues, groups })}
      {@const group = groups[step]}
      {@const later = groups.slice(step + 1).flat().length}
      {#if emailed.length > 0}<Notice
          kind="good"
          text={s.sent({ count: emailed.length, names: emailed })}
        />{/if}
      <p class="soft" tabindex="-1" bind:this={intro}>
        {group ? s.to({ names: fewNames(group.map(({ name }) => name)) }) : s.notEmailed}
        {#if later > 0}<br />{s.others({ n: later })}{/if}
      </p>
      {#each groups.slice(step, step + 1) as current (current)}
        <OfferForm {position} {colleagues} candidates={current} onsend={send} oncancel={cancel} />
      {:else}
        <LinksToCopy links={toCopy} />
        <div class="row"><Button onclick={() => (open = false)}>{s.done}</Button></div>
      {/each}
    {/snippet}
  </Loaded>
</Modal>

<style>
  p {
    margin-block-start: calc(-1 * var(--s2));
    outline: none;
  }
  .row {
    justify-content: flex-end;
  }
</style>
