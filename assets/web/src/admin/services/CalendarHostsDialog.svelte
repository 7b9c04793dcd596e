<!-- Chooses the calendar hosts. It sends only the changes, so a stale tab undoes nothing. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { type CalendarHosts, servicesApi } from '../api/services.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import Notice from '../../parts/Notice.svelte';
  import { calendarHosts as s } from '#messages';
  import Checkbox from '../../ui/Checkbox.svelte';
  import FormDialog from '../../ui/FormDialog.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { PROVIDERS } from './calendarProviders.ts';

  interface Props {
    hosts: CalendarHosts;
    onsaved: () => Promise<void>;
    onclose: () => void;
  }
  let { hosts, onsaved, onclose }: Props = $props();
  const form = new Form();
  const { stored, set_by_operator: fixed } = untrack(() => hosts);

  let providers = $state(
    PROVIDERS.map((provider) => ({
      ...provider,
      isFixed: provider.hosts.every((host) => fixed.includes(host)),
      isOn: provider.hosts.every((host) => fixed.includes(host) || stored.includes(host)),
    })),
  );
  const ticked = (): string[] => providers.flatMap((one) => (one.isOn ? one.hosts : []));
  let others = $state(stored.filter((host) => !ticked().includes(host)).join('\n'));
  let wanted = $derived([...ticked(), ...(others.match(/[^\s,]+/g) ?? []).map(hostOf)]);
  let removed = $derived(stored.filter((host) => !wanted.includes(host)));

  // People paste a whole calendar address, whose path is a secret.
  function hostOf(entry: string): string {
    return entry.replace(/^\w+:\/\/|\/.*/g, '').toLowerCase();
  }

  async function run(): Promise<void> {
    const added = wanted.filter((host) => !stored.includes(host) && !fixed.includes(host));
    await servicesApi.changeCalendarHosts(added, removed);
    await onsaved();
  }
</script>

<FormDialog title={s.allow} action={s.save} {form} checks={{}} {run} {onclose}>
  <div role="group" aria-label={s.about}>
    <p class="soft">{s.about}</p>
    {#each providers as provider (provider.name)}
      <Checkbox label={provider.name} disabled={provider.isFixed} bind:checked={provider.isOn} />
    {/each}
  </div>
  <TextField
    name="allow"
    rows={2}
    code
    label={s.others}
    about={s.othersAbout}
    placeholder={s.example}
    error={form.errors.allow}
    bind:value={others}
  />
  {#if fixed.length > 0}<p class="small soft">{s.byOperator({ hosts: fixed.join(', ') })}</p>{/if}
  {#if removed.length > 0}<Notice
      kind="warn"
      text={s.removing({ hosts: removed.join(', ') })}
    />{/if}
</FormDialog>

<style>
  div > p {
    margin-block-end: var(--s2);
  }
</style>
