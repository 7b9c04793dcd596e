<!-- Says that an invitation or password reset was emailed, or shows its link to copy. -->
<script lang="ts">
  import type { Person } from '../../api/types.ts';
  import { dateTime } from '../../formats.ts';
  import CopyField from '../../parts/CopyField.svelte';
  import Modal from '../../parts/Modal.svelte';
  import { admin } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';

  interface Props {
    person: Person;
    // Whether a change of address has revoked an earlier link.
    replaced: boolean;
    onclose: () => void;
  }
  let { person, replaced, onclose }: Props = $props();
  const s = admin.people;
  let text = $derived(person.state === 'invited' ? s.invitation : s.resetLink);
  let expires = $derived(dateTime(person.invite_expires_at));
  let link = $derived({ label: text.label, value: person.invite_url ?? '' });
</script>

{#if person.emailed}
  <Modal open title={text.emailed} {onclose}>
    <p>
      {s.emailedTo({ email: person.sign_in_email ?? person.email, when: expires })}
      {replaced ? s.linkMoved : ''}
    </p>
    <Disclosure title={s.showLink}><CopyField {...link} second /></Disclosure>
    {#snippet acts()}<Button variant="primary" onclick={onclose}>{s.done}</Button>{/snippet}
  </Modal>
{:else}
  <Modal open firm title={s.linkTitle({ name: person.display_name })} {onclose}>
    <p class="soft">{s.linkAbout({ when: expires })} {replaced ? s.linkMoved : ''}</p>
    <CopyField {...link} />
    <p class="small"><a href="/services" target="_blank">{s.setUpEmail}</a></p>
  </Modal>
{/if}
