<!-- Creates an API token and shows it once. -->
<script lang="ts">
  import { api } from '../../api/routes.ts';
  import CopyField from '../../parts/CopyField.svelte';
  import { Form, needed } from '../../parts/form.svelte.ts';
  import Modal from '../../parts/Modal.svelte';
  import { accountText } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Checkbox from '../../ui/Checkbox.svelte';
  import FormDialog from '../../ui/FormDialog.svelte';
  import Select from '../../ui/Select.svelte';
  import TextField from '../../ui/TextField.svelte';

  interface Props {
    owner: string | undefined;
    ondone: () => void;
    onclose: () => void;
  }
  let { owner, ondone, onclose }: Props = $props();
  const s = accountText.tokens;
  const DAY_SECONDS = 86_400;
  const LIFETIMES = [30, 90, 365].map((value) => ({ value, label: s.days({ n: value }) }));
  const form = new Form();
  let name = $state('');
  let days = $state(90);
  let readOnly = $state(true);
  let token = $state('');

  async function run(): Promise<void> {
    const body = { name: name.trim(), read_only: readOnly, expires_in: days * DAY_SECONDS };
    ({ token } = await api.addToken(body, owner));
    ondone();
  }
</script>

{#if token}
  <Modal open firm title={s.made} {onclose}>
    <p class="soft">{s.once}</p>
    <CopyField label={s.token} value={token} plain />
    {#snippet acts()}<Button onclick={onclose}>{s.done}</Button>{/snippet}
  </Modal>
{:else}
  <FormDialog title={s.begin} action={s.add} {form} checks={{ name: needed(name) }} {run} {onclose}>
    <p class="soft">{owner ? s.serviceAbout : s.about}</p>
    <TextField
      name="name"
      label={s.name}
      maxlength={100}
      autocomplete="off"
      error={form.errors['name']}
      bind:value={name}
    />
    <Select name="days" label={s.life} options={LIFETIMES} bind:value={days} />
    <Checkbox label={s.onlyReads} bind:checked={readOnly} />
  </FormDialog>
{/if}
