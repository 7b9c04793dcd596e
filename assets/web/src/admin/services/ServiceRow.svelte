<!-- One service with its state and its test. Without `service` it is off. -->
<script lang="ts">
  import Activity from '@lucide/svelte/icons/activity';
  import AudioLines from '@lucide/svelte/icons/audio-lines';
  import BookUser from '@lucide/svelte/icons/book-user';
  import KeyRound from '@lucide/svelte/icons/key-round';
  import Mail from '@lucide/svelte/icons/mail';
  import Sparkles from '@lucide/svelte/icons/sparkles';
  import Webhook from '@lucide/svelte/icons/webhook';
  import type { Snippet } from 'svelte';
  import { saying } from '../../api/client.ts';
  import { type Service, type ServiceKind, servicesApi, type TestResult } from '../api/services.ts';
  import { services as s } from '#messages';
  import ActionMenu, { type Action } from '../../ui/ActionMenu.svelte';
  import Button from '../../ui/Button.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import CoachedAnswers from './CoachedAnswers.svelte';
  import IntegrationRow from './IntegrationRow.svelte';
  import ServiceResult from './ServiceResult.svelte';
  import { GUIDES } from './guides.ts';

  interface Props {
    kind: ServiceKind;
    service: Service | undefined;
    detail?: string;
    actions?: readonly Action[];
    // Buttons, which replace the link to the guide.
    children?: Snippet;
  }
  let { kind, service, detail, actions = [], children }: Props = $props();
  const ICONS = {
    mail: Mail,
    sign_on: KeyRound,
    directory: BookUser,
    llm: Sparkles,
    transcription: AudioLines,
    webhook: Webhook,
    traces: Activity,
  };
  let username = $state('');
  let isTested = $state(false);
  let busy = $state(false);
  let result = $state.raw<TestResult | null>(null);
  let Icon = $derived(ICONS[kind]);
  let text = $derived(s.kinds[kind]);
  let name = $derived(service?.name ? `${text.title} ${service.name}` : text.title);
  let missed = $derived(Object.values(service?.coaching?.not_coached ?? {}));
  let coachesNone = $derived(missed.reduce((sum, n) => sum + n, 0) === service?.coaching?.answers);
  let shown: TestResult | null = $derived(
    result ?? (service?.failure ? { ...service.failure, ok: false } : null),
  );

  export function clearResult(): void {
    result = null;
  }

  export function showResult(tested: TestResult): void {
    result = tested;
  }

  async function test(): Promise<void> {
    if (!service) return;
    isTested = true;
    busy = true;
    result = null;
    try {
      result = await servicesApi.test(service, kind === 'mail', username.trim());
    } catch (error) {
      toast.fail(saying(error));
    }
    busy = false;
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    if (!busy) void test();
  }
</script>

<IntegrationRow
  {Icon}
  title={text.title}
  detail={service ? [service.name, service.host, detail].filter(Boolean).join(' · ') : text.off}
  isOn={service !== undefined}
  isFailing={shown ? !shown.ok : coachesNone}
>
  {@render children?.()}
  {#if service}
    <Button {busy} aria-label={kind === 'mail' ? undefined : s.testOf({ name })} onclick={test}>
      {kind === 'mail' ? s.sendEmail : s.test}
    </Button>
    <ActionMenu
      name={s.more({ name })}
      actions={[{ label: s.guide, href: GUIDES[kind] }, ...actions]}
    />
  {:else if !children}
    <Button variant="quiet" href={GUIDES[kind]} aria-label={s.guideOf({ name })}>{s.guide}</Button>
  {/if}
  {#snippet below()}
    {#if kind === 'directory' && isTested}
      <form onsubmit={submit}>
        <TextField
          name="lookup"
          autocomplete="off"
          optional
          label={s.testUser}
          bind:value={username}
        />
      </form>
    {/if}
    {#if service?.coaching}<CoachedAnswers coaching={service.coaching} />{/if}
    <ServiceResult {busy} result={shown} coaches={kind === 'llm'} />
  {/snippet}
</IntegrationRow>

<style>
  form {
    max-width: 24rem;
  }
</style>
