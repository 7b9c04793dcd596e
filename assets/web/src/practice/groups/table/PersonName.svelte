<!-- A person in a group's table, with why they are not a member, if they are not. -->
<script lang="ts">
  import { termText as s } from '#messages';
  import Address from '../../../shared/people/Address.svelte';
  import Badge from '../../../ui/Badge.svelte';
  import type { Invitations, TableRow } from '../api.ts';
  import { shortDay } from './shortDay.ts';

  interface Props {
    row: TableRow;
    hasNamesake: boolean;
    invitations: Invitations | null;
    // Beside a review, there is room only for what tells people apart.
    isNarrow: boolean;
  }
  let { row, hasNamesake, invitations, isNarrow }: Props = $props();
  let invitation = $derived(invitations?.items.find(({ id }) => id === row.invitation_id));
  let hasFailed = $derived(invitation?.email_state === 'failed');
  // Without a mail server no address can be confirmed, and the mark would be on every row.
  let shouldConfirm = $derived(!isNarrow && row.email_unconfirmed && invitations?.sends_mail);
</script>

<bdi class:soft={row.left_at}>{row.display_name}</bdi>
{#if row.membership === 'invited'}
  <span class="small soft">{invitation?.joined_unconfirmed ? s.typed : s.invited}</span>
{:else if row.membership !== 'member' && row.left_at}
  <span class="small soft">{s.former[row.membership]({ day: shortDay(row.left_at) })}</span>
{/if}
{#if hasFailed}
  <Badge tone="bad">{s.notDelivered}</Badge>
{:else if invitation?.email_state === 'skipped' && invitations?.sends_mail}
  <Badge tone="warn">{s.notEmailed}</Badge>
{/if}
{#if hasNamesake || hasFailed || shouldConfirm}<p class="small"><Address person={row} /></p>{/if}

<style>
  span {
    display: inline-block;
    font-weight: 400;
  }
</style>
