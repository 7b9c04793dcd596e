<!-- Corrects the address of a candidate whose email bounced. -->
<script lang="ts">
  import { type Candidate, candidates } from '../../shared/api/candidates.ts';
  import { http } from '../../lib/api/http.ts';
  import type { Alert } from '../../shared/api/today.ts';
  import { address, Form } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import Modal from '../../parts/Modal.svelte';
  import { t, todayText } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import TextField from '../../ui/TextField.svelte';
  import { toast } from '../../ui/toast.svelte.ts';

  interface Props {
    alert: Alert;
    // Invitations follow a new address by themselves. These two have to be sent again.
    onresend: (kind: 'link' | 'email') => void;
    onclose: () => void;
  }
  let { alert, onresend, onclose }: Props = $props();
  const s = todayText.bounce;
  const RESENT: Record<string, 'link' | 'email'> = {
    'booking.link': 'link',
    'decision.email': 'email',
  };
  const uid = $props.id();
  const form = new Form();
  let email = $state('');
  let resend = $derived(RESENT[alert.event ?? '']);
  const resource = new Resource(async () => {
    const found = await candidates.show({ id: alert.person_id, position_id: alert.position_id });
    email = found.email ?? '';
    return found;
  });

  function submit(event: SubmitEvent, candidate: Candidate): void {
    const isSame = email.trim().toLowerCase() === candidate.email;
    void form.submit(event, { email: isSame && !resend ? s.same : address(email) }, async () => {
      if (!isSame)
        await http.patch('/people/{id}', {
          path: { id: candidate.id },
          body: { email: email.trim() },
        });
      if (resend) return onresend(resend);
      onclose();
      toast.show(s.saved);
    });
  }
</script>

<Modal open title={s.title({ name: alert.display_name })} {onclose}>
  <Loaded {resource}>
    {#snippet children(candidate)}
      <form id={uid} class="stack" novalidate onsubmit={(event) => submit(event, candidate)}>
        <FormTrouble {form} />
        <TextField
          name="email"
          type="email"
          label={s.email}
          about={candidate.may_correct ? '' : s.locked}
          readonly={!candidate.may_correct}
          error={form.errors['email']}
          bind:value={email}
        />
        {#if alert.note}
          <Disclosure title={s.reply}><p class="small">{alert.note}</p></Disclosure>
        {/if}
      </form>
    {/snippet}
  </Loaded>
  {#snippet acts()}
    <Button onclick={onclose}>{t.cancel}</Button>
    {#if resend || resource.value?.may_correct}
      <Button variant="primary" submit form={uid} busy={form.busy}>
        {resend ? s.next : s.save}
      </Button>
    {/if}
  {/snippet}
</Modal>
