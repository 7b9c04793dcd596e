<!-- The mail server's settings. They are saved once a test email has been accepted. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { saying } from '../../api/client.ts';
  import {
    type Encryption,
    mailApi,
    type MailServer,
    type MailSetup,
  } from '../../shared/api/mail.ts';
  import type { TestResult } from '../api/services.ts';
  import { address, Form, needed } from '../../parts/form.svelte.ts';
  import { session } from '../../session.svelte.ts';
  import { services } from '#messages';
  import Button from '../../ui/Button.svelte';
  import FormDialog from '../../ui/FormDialog.svelte';
  import Select from '../../ui/Select.svelte';
  import TextField from '../../ui/TextField.svelte';
  import ServiceResult from './ServiceResult.svelte';
  import { GUIDES } from './guides.ts';

  interface Props {
    setup: MailSetup;
    onsaved: (message: string) => Promise<void>;
    onclose: () => void;
  }
  let { setup, onsaved, onclose }: Props = $props();
  const s = services.mail;
  const PORTS: Record<Encryption, string> = { starttls: '587', tls: '465', none: '25' };
  const OPTIONS = (['starttls', 'tls', 'none'] as const).map((value) => ({
    value,
    label: s.modes[value],
  }));
  const stored = untrack(() => setup.stored);
  const recipient = session.me?.email ?? '';
  const form = new Form();

  let host = $state(stored?.host ?? '');
  let port = $state(String(stored?.port ?? PORTS.starttls));
  let security = $state<Encryption>(stored?.security ?? 'starttls');
  let from = $state(stored?.from ?? '');
  let username = $state(stored?.username ?? '');
  let password = $state('');
  let failed = $state.raw<{ server: MailServer; result: TestResult } | null>(null);

  let server: MailServer = $derived({
    host: host.trim().toLowerCase(),
    port: Number(port),
    security,
    from,
    username: username.trim(),
    password,
  });
  let keepsPassword = $derived(
    (['host', 'port', 'security', 'username'] as const).every(
      (key) => stored?.[key] === server[key],
    ),
  );
  let missingPassword = $derived(stored?.username ? s.passwordAgain : needed(password));
  let checks = $derived({
    host: needed(host),
    port:
      Number.isInteger(server.port) && server.port > 0 && server.port < 65_536
        ? undefined
        : s.badPort,
    from: address(from),
    password: server.username && !password && !keepsPassword ? missingPassword : undefined,
  });

  function setSecurity(next: Encryption): void {
    if (port === PORTS[security]) port = PORTS[next];
    security = next;
  }

  function setPort(next: string): void {
    port = next;
    if (next === PORTS.tls) security = 'tls';
    else if (next === PORTS.starttls) security = 'starttls';
  }

  async function testAndSave(): Promise<void> {
    failed = null;
    const tested = server;
    const result = await mailApi.test(tested);
    if (!result.ok) {
      failed = { server: tested, result };
      return;
    }
    await mailApi.save(tested);
    await onsaved(s.tested({ address: recipient }));
  }

  async function saveAnyway(): Promise<void> {
    try {
      await mailApi.save(server);
      await onsaved(s.saved);
    } catch (error) {
      form.problem = { text: saying(error) };
    }
  }
</script>

<FormDialog
  title={stored ? s.settings : s.setUp}
  action={s.save}
  {form}
  {checks}
  run={testAndSave}
  {onclose}
>
  <TextField
    name="host"
    label={s.host}
    placeholder={s.hostExample}
    inputmode="url"
    error={form.errors['host']}
    bind:value={host}
  />
  <div class="pair">
    <Select
      name="security"
      label={s.security}
      options={OPTIONS}
      error={form.errors['security'] && s.needsEncryption}
      bind:value={() => security, setSecurity}
    />
    <TextField
      name="port"
      label={s.port}
      inputmode="numeric"
      error={form.errors['port']}
      bind:value={() => port, setPort}
    />
    <TextField
      name="username"
      label={s.username}
      optional
      autocomplete="off"
      error={form.errors['username']}
      bind:value={username}
    />
    <TextField
      name="password"
      label={s.password}
      type="password"
      autocomplete="new-password"
      placeholder={keepsPassword ? s.unchanged : ''}
      error={form.errors['password']}
      bind:value={password}
    />
  </div>
  <TextField
    name="from"
    label={s.from}
    type="email"
    placeholder={s.fromExample}
    error={form.errors['from']}
    bind:value={from}
  />
  <ServiceResult busy={form.busy} result={failed?.result ?? null}>
    {#if failed?.server === server}<div>
        <Button onclick={saveAnyway}>{s.saveAnyway}</Button>
      </div>{/if}
  </ServiceResult>
  <p class="small soft">
    {s.testGoesTo({ address: recipient })}
    <a href={GUIDES.mail} target="_blank">{s.providers}</a>
  </p>
</FormDialog>

<style>
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(max(11rem, 40%), 1fr));
    align-items: start;
    gap: var(--s4);
  }
  p {
    overflow-wrap: anywhere;
  }
</style>
