<!-- The revocable link with which a calendar app subscribes to the person's interviews. -->
<script lang="ts">
  import { hiring } from '../../api/hiring.ts';
  import CopyField from '../../parts/CopyField.svelte';
  import { Form } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import { accountText } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Confirm from '../../ui/Confirm.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import Section from '../../ui/Section.svelte';
  import { toast } from '../../ui/toast.svelte.ts';

  const s = accountText.calendar;
  const link = new Resource<{ url: string | null }>(hiring.calendar);
  const form = new Form();
  let revoking = $state(false);

  async function create(): Promise<void> {
    link.value = await hiring.openCalendar();
  }
  async function revoke(): Promise<void> {
    await hiring.closeCalendar();
    link.value = { url: null };
    toast.show(s.revoked);
  }
</script>

<Section title={s.title}>
  <Loaded resource={link}>
    {#snippet children({ url })}
      <form class="row apart" onsubmit={(event) => form.submit(event, {}, create)}>
        <p class="soft">{s.about}</p>
        <Button submit={!url} busy={form.busy} onclick={() => (revoking = url !== null)}>
          {url ? s.revoke : s.create}
        </Button>
      </form>
      <FormTrouble {form} />
      {#if url}<CopyField label={s.link} value={url} second />{/if}
    {/snippet}
  </Loaded>
</Section>

{#if revoking}
  <Confirm
    danger
    title={s.revokeTitle}
    text={s.revokeAbout}
    action={s.revoke}
    run={revoke}
    onclose={() => (revoking = false)}
  />
{/if}
