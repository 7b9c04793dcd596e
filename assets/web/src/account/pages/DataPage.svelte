<!-- Exports or erases the person's own data. -->
<script lang="ts">
  import { forgetPerson } from '../../lib/storage.ts';
  import Download from '@lucide/svelte/icons/download';
  import EraseDialog from '../../shared/people/EraseDialog.svelte';
  import { isHeld } from '../../api/client.ts';
  import { http } from '../../lib/api/http.ts';
  import type { Schemas } from '../../lib/api/schemas.ts';
  import { dateTime } from '../../formats.ts';
  import Modal from '../../parts/Modal.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import { session } from '../../session.svelte.ts';
  import { accountText } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Section from '../../ui/Section.svelte';

  const s = accountText.data;
  let dialog = $state<'confirm' | 'held' | null>(null);
  let receipt = $state.raw<Schemas['AccountErasureResponse'] | null>(null);

  async function erase(): Promise<void> {
    try {
      receipt = await http.delete('/me');
      forgetPerson();
    } catch (error) {
      if (!isHeld(error)) throw error;
      dialog = 'held';
    }
  }
  // A full page load also clears the person's data from memory.
  const leave = (): void => location.assign('/signin');
</script>

<div class="stack">
  <PageHead title={s.title} />
  <Section title={s.takeTitle}>
    <p class="soft">{s.takeAbout}</p>
    <div>
      <Button variant="primary" href="/api/v1/me/export" download=""><Download />{s.take}</Button>
    </div>
  </Section>
  <Section title={s.eraseTitle}>
    <p class="soft">{s.eraseAbout}</p>
    <div><Button onclick={() => (dialog = 'confirm')}>{s.erase}</Button></div>
  </Section>
</div>

{#if receipt}
  <Modal open firm title={s.goneTitle} onclose={leave}>
    <p>{s.goneAbout({ when: dateTime(receipt.erased_at) })}</p>
    {#if receipt.has_other_name}<p>{s.goneOtherName}</p>{/if}
    {#if receipt.files_wait_for_room}<p>{s.goneWaits}</p>{/if}
    <p class="soft">{s.receipt} <code>{receipt.receipt_id}</code></p>
    {#snippet acts()}<Button variant="primary" onclick={leave}>{s.leave}</Button>{/snippet}
  </Modal>
{:else if dialog === 'held'}
  <Modal open title={s.heldTitle} onclose={() => (dialog = null)}><p>{s.held}</p></Modal>
{:else if dialog === 'confirm'}
  <EraseDialog
    title={s.askTitle}
    about={s.askAbout}
    lists={[{ title: s.erasedTitle, points: Object.values(s.erasePoints) }]}
    email={session.me?.email ?? ''}
    action={s.eraseAll}
    run={erase}
    onclose={() => (dialog = null)}
  />
{/if}
