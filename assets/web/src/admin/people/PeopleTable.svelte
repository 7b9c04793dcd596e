<!-- One row for each account. Its name opens the editor, and its menu has the other actions. -->
<script lang="ts">
  import { api } from '../../shared/api/admin.ts';
  import { saying } from '../../api/client.ts';
  import { hasWork, staffing } from '../../shared/api/staffing.ts';
  import type { Person } from '../../api/types.ts';
  import { isPlaceholder } from '../../lib/address.ts';
  import { http } from '../../lib/api/http.ts';
  import { go } from '../../router.svelte.ts';
  import { session } from '../../session.svelte.ts';
  import { roleName } from '../../shared/people/roleNames.ts';
  import {
    accessRequestText,
    accountText,
    admin,
    applicantRecordText,
    methodsText,
    peopleText,
    signInRulesText,
    staffingText,
  } from '#messages';
  import ActionMenu, { type Action } from '../../ui/ActionMenu.svelte';
  import Address from '../../shared/people/Address.svelte';
  import Avatar from '../../ui/Avatar.svelte';
  import Badge from '../../ui/Badge.svelte';
  import Table from '../../ui/Table.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import type { Dialog } from './PeopleDialogs.svelte';
  import { shortLabel } from './methods.ts';

  interface Props {
    rows: readonly Person[];
    onchange: (person: Person) => void;
    onopen: (dialog: Dialog) => void;
  }
  let { rows, onchange, onopen }: Props = $props();
  const s = admin.people;
  // Where everyone has only a password, the column would say nothing.
  let showsMethods = $derived(rows.some(hasEntry));
  let columns = $derived([s.name, ...(showsMethods ? [methodsText.column] : []), s.role, '']);
  const report = (error: unknown): void => toast.fail(saying(error));

  function hasEntry({ sign_in_methods }: Person): boolean {
    return Boolean(sign_in_methods?.some(({ method }) => method.kind === 'provider'));
  }
  function methodsOf({ sign_in_methods, display_name }: Person): string {
    return sign_in_methods?.map((one) => shortLabel(one, display_name)).join(', ') ?? '';
  }
  async function sendLink({ email_error, ...person }: Person): Promise<void> {
    const link = await api.inviteAgain(person.id);
    onchange(person);
    onopen({ kind: 'link', person: { ...person, ...link } });
  }
  async function setDisabled(person: Person, disabled: boolean): Promise<void> {
    const { id, display_name: name, applicant_ids } = person;
    const set = async (to: boolean): Promise<void> => onchange(await api.setDisabled(id, to));
    await set(disabled);

    const ofDisabled = applicant_ids?.length ? applicantRecordText.disabled : s.disabled;
    toast.show((disabled ? ofDisabled : s.enabled)({ name }), () => set(!disabled));
  }
  async function disable({ id }: Person): Promise<void> {
    // Their groups may have changed since the list was read.
    const person = await http.get('/people/{id}', { path: { id } });
    const proceed = (): Promise<void> => disableAfterHandover(person);
    if (person.only_coach_of) onopen({ kind: 'last-coach', person, proceed });
    else await proceed();
  }
  async function disableAfterHandover(person: Person): Promise<void> {
    if (hasWork(await staffing.workload(person.id))) onopen({ kind: 'disable', person });
    else await setDisabled(person, true);
  }
  async function handOver(person: Person): Promise<void> {
    if (hasWork(await staffing.workload(person.id))) onopen({ kind: 'handover', person });
    else toast.show(staffingText.handover.none({ name: person.display_name }));
  }
  function actions(person: Person): Action[] {
    const all: Action[] = [{ label: s.change, run: () => onopen({ kind: 'edit', person }) }];
    if (hasEntry(person)) {
      all.push({ label: methodsText.title, run: () => onopen({ kind: 'methods', person }) });
    }
    if (person.role !== 'candidate' && person.role !== 'service') {
      all.push({ label: staffingText.handover.open, run: () => handOver(person).catch(report) });
    }
    if (person.id === session.me?.id) return all;
    const isEnabled = person.state !== 'disabled';
    if (isEnabled && person.role === 'service') {
      all.push({ label: accountText.tokens.title, run: () => onopen({ kind: 'tokens', person }) });
    } else if (isEnabled) {
      const label = person.state === 'invited' ? s.newLink : s.reset;
      all.push({ label, run: () => sendLink(person).catch(report) });
      if (person.state !== 'invited') {
        const run = () => onopen({ kind: 'factor', person });
        all.push({ label: signInRulesText.factor.title, run });
      }
    }
    const toggle = () => (isEnabled ? disable(person) : setDisabled(person, false)).catch(report);
    return [
      ...all,
      { label: accessRequestText.start, run: () => go(`/access-requests/${person.id}`) },
      { label: isEnabled ? s.disable : s.enable, divided: true, run: toggle },
      { label: s.erase.open, danger: true, run: () => onopen({ kind: 'erase', person }) },
    ];
  }
</script>

<Table showHeader compact label={s.title} {columns} {rows}>
  {#snippet cells(person)}
    {const role = $derived(roleName(person.role, person.is_coach))}
    <th scope="row">
      <button type="button" aria-haspopup="dialog" onclick={() => onopen({ kind: 'edit', person })}>
        <Avatar name={person.display_name} />
        <span class="who">
          <bdi>{person.display_name}</bdi>
          <span class="soft">
            {#if !isPlaceholder(person.sign_in_email ?? person.email)}
              <Address {person} />
            {:else if person.former_email}
              {methodsText.formerly({ email: person.former_email })}
            {:else}
              {methodsText.noAddress}
            {/if}
          </span>
          {#if person.is_coach && person.role !== 'candidate' && person.role !== 'admin'}
            <Badge tone="good">{peopleText.coach}</Badge>
          {/if}
          {#if person.id === session.me?.id}
            <Badge>{s.you}</Badge>
          {:else if person.state === 'disabled'}
            <Badge>{s.states.disabled}</Badge>
          {:else if person.email_error}
            <Badge tone="bad">{s.bounced}</Badge>
          {:else if person.is_applicant_record}
            <Badge>{applicantRecordText.badge}</Badge>
          {:else if person.state === 'invited'}
            <Badge tone="info">{s.states.invited}</Badge>
          {/if}
          <span class="soft role">{role}</span>
          {#if hasEntry(person)}<span class="soft methods">{methodsOf(person)}</span>{/if}
        </span>
      </button>
    </th>
    {#if showsMethods}<td class="methods"><div>{methodsOf(person)}</div></td>{/if}
    <td class="role">{role}</td>
    <td>
      <ActionMenu
        name={admin.actionsFor({ name: person.display_name })}
        actions={actions(person)}
      />
    </td>
  {/snippet}
</Table>

<style>
  .who {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: var(--s3);
  }
  .soft {
    font-weight: 400;
  }
  td div {
    width: max-content;
    max-width: 20vw;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  @media (width > 40rem) {
    bdi {
      min-width: 13rem;
    }
    span:is(.role, .methods) {
      display: none;
    }
  }
  @media (width <= 40rem) {
    td:is(.role, .methods) {
      display: none;
    }
    .soft:not(.role) {
      flex-basis: 100%;
      order: 1;
    }
  }
</style>
