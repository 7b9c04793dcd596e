<!-- Turns two-factor authentication off, or sets it up: password, QR code, recovery codes. -->
<script lang="ts">
  import Download from '@lucide/svelte/icons/download';
  import { api } from '../../api/routes.ts';
  import type { NewFactor } from '../../api/types.ts';
  import CopyField from '../../parts/CopyField.svelte';
  import CopyText from '../../parts/CopyText.svelte';
  import { Form, needed } from '../../parts/form.svelte.ts';
  import Modal from '../../parts/Modal.svelte';
  import Password from '../../parts/Password.svelte';
  import QrCode from '../../parts/QrCode.svelte';
  import { load, session } from '../../session.svelte.ts';
  import { accountText } from '#messages';
  import Button from '../../ui/Button.svelte';
  import FormDialog from '../../ui/FormDialog.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { toast } from '../../ui/toast.svelte.ts';

  let { onclose }: { onclose: () => void } = $props();
  const s = accountText.account;
  const form = new Form();
  const wasOn = session.me?.second_factor === true;
  let password = $state('');
  let code = $state('');
  let factor = $state.raw<NewFactor | null>(null);
  let recoveryCodes = $state.raw<string[]>([]);

  function fileOf(codes: string[]): string {
    const heading = s.recoveryFile({ email: session.me?.email ?? '', server: location.host });
    const text = [heading, '', ...codes, ''].join('\n');
    return `data:text/plain;charset=utf-8,${encodeURIComponent(text)}`;
  }
  async function begin(): Promise<void> {
    factor = await api.beginTotp(password);
  }
  async function turnOn(): Promise<void> {
    recoveryCodes = (await api.confirmTotp(code.trim())).recovery_codes;
    await load();
  }
  async function turnOff(): Promise<void> {
    await api.removeTotp(password);
    toast.show(s.off);
    onclose();
    await load();
  }
</script>

{#if recoveryCodes.length > 0}
  <Modal open firm title={s.recoveryTitle} {onclose}>
    <p class="soft">{s.recoveryAbout}</p>
    <div>
      <CopyText
        label={s.recoveryCodes}
        value={recoveryCodes.join('\n')}
        rows={recoveryCodes.length}
      >
        <Button href={fileOf(recoveryCodes)} download="greenroom-recovery-codes.txt">
          <Download />{s.recoveryDownload}
        </Button>
      </CopyText>
    </div>
    {#snippet acts()}<Button variant="primary" onclick={onclose}>{s.kept}</Button>{/snippet}
  </Modal>
{:else if factor}
  {const checks = $derived({ code: needed(code) })}
  <FormDialog title={s.factorTitle} action={s.confirm} {form} {checks} run={turnOn} {onclose}>
    <p class="soft">{s.secretAbout}</p>
    <QrCode label={s.qr} text={factor.uri} />
    <CopyField label={s.secret} value={factor.secret} plain second />
    <p><a href={factor.uri}>{s.open}</a></p>
    <TextField
      name="code"
      label={s.code}
      inputmode="numeric"
      autocomplete="one-time-code"
      error={form.errors['code']}
      bind:value={code}
    />
  </FormDialog>
{:else}
  <FormDialog
    title={s.factorTitle}
    action={wasOn ? s.turnOff : s.next}
    danger={wasOn}
    {form}
    checks={{ password: needed(password) }}
    run={wasOn ? turnOff : begin}
    {onclose}
  >
    <p class="soft">{wasOn ? s.turnOffAbout : s.factorAbout}</p>
    <Password error={form.errors['password']} bind:value={password} />
  </FormDialog>
{/if}

<style>
  div :global(textarea) {
    font-family: var(--mono);
  }
</style>
