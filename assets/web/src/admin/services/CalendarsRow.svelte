<!-- The row of the hosts that interviewers' calendars may be read from. -->
<script lang="ts">
  import CalendarSync from '@lucide/svelte/icons/calendar-sync';
  import type { CalendarHosts } from '../api/services.ts';
  import { calendarHosts as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import CalendarHostsDialog from './CalendarHostsDialog.svelte';
  import IntegrationRow from './IntegrationRow.svelte';
  import { PROVIDERS } from './calendarProviders.ts';

  let { hosts, reload }: { hosts: CalendarHosts; reload: () => Promise<void> } = $props();
  let isEditing = $state(false);
  let names = $derived([...new Set([...hosts.set_by_operator, ...hosts.stored].map(nameOf))]);
  let isOn = $derived(names.length > 0);

  function nameOf(host: string): string {
    return PROVIDERS.find((provider) => provider.hosts.includes(host))?.name ?? host;
  }

  async function saved(): Promise<void> {
    await reload();
    isEditing = false;
    toast.show(s.saved);
  }
</script>

<IntegrationRow Icon={CalendarSync} title={s.title} {isOn} detail={names.join(' · ') || s.off}>
  <Button aria-label={isOn ? s.editName : undefined} onclick={() => (isEditing = true)}>
    {isOn ? s.edit : s.allow}
  </Button>
  {#if isEditing}
    <CalendarHostsDialog {hosts} onsaved={saved} onclose={() => (isEditing = false)} />
  {/if}
</IntegrationRow>
