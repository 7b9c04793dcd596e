<!-- The dialogs of the People page, and which of them follows which. -->
<script lang="ts" module>
  import type { Person, Role } from '../../api/types.ts';
  import type { RoleChoice } from '../../shared/people/roleNames.ts';

  export type Dialog =
    | { kind: 'add'; role: Role }
    | { kind: 'add-list'; role: RoleChoice; text: string }
    | { kind: 'factor' | 'methods'; person: Person }
    | { kind: 'last-coach'; person: Person; proceed: () => Promise<void> }
    | { kind: 'links'; people: Person[] }
    | {
        kind: 'edit' | 'link' | 'new-address' | 'tokens' | 'erase' | 'handover' | 'disable';
        person: Person;
      };
</script>

<script lang="ts">
  import { tick } from 'svelte';
  import ApiTokens from '../../shared/people/ApiTokens.svelte';
  import { api } from '../../shared/api/admin.ts';
  import { go } from '../../router.svelte.ts';
  import { load, session } from '../../session.svelte.ts';
  import HandoverDialog from '../../shared/staffing/HandoverDialog.svelte';
  import { accountText, admin } from '#messages';
  import SidePanel from '../../ui/SidePanel.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import AddListDialog from './AddListDialog.svelte';
  import EraseAccount from './EraseAccount.svelte';
  import LastCoachDialog from './LastCoachDialog.svelte';
  import LinkDialog from './LinkDialog.svelte';
  import LinksDialog from './LinksDialog.svelte';
  import MethodsPanel from './MethodsPanel.svelte';
  import PersonDialog from './PersonDialog.svelte';
  import ResetFactor from './ResetFactor.svelte';

  interface Props {
    dialog: Dialog | null;
    onchange: (person: Person) => void;
    onerase: (person: Person) => void;
    // Another account has given up its address.
    onrelease: () => void;
  }
  let { dialog = $bindable(), onchange, onerase, onrelease }: Props = $props();
  const s = admin.people;
  let addedFromList: Person[] = [];

  function onclose(): void {
    dialog = addedFromList.length > 0 ? { kind: 'links', people: addedFromList } : null;
    addedFromList = [];
  }
  function onlist(role: RoleChoice, text: string): void {
    dialog = { kind: 'add-list', role: role === 'service' ? 'candidate' : role, text };
  }
  function onadded(person: Person): void {
    addedFromList.push(person);
    onchange(person);
  }
  function created(person: Person): void {
    onchange(person);
    dialog = { kind: person.role === 'service' ? 'tokens' : 'link', person };
  }
  async function edited(person: Person, hasNewAddress: boolean): Promise<void> {
    onchange(person);
    dialog = hasNewAddress && person.invite_url ? { kind: 'new-address', person } : null;
    if (!dialog) toast.show(s.changed({ name: person.display_name }));
    if (person.id !== session.me?.id) return;
    await load();
    if (person.role !== 'admin') go('/');
  }
  function handedOver(_person: Person, result: string): void {
    dialog = null;
    toast.show(result);
  }
  async function disable({ id, display_name }: Person, result: string): Promise<void> {
    const set = async (to: boolean): Promise<void> => onchange(await api.setDisabled(id, to));
    await set(true);
    dialog = null;
    // Enabling the account would not bring the work back.
    if (result) toast.show(`${s.disabled({ name: display_name })} ${result}`);
    else toast.show(s.disabled({ name: display_name }), () => set(false));
  }
  // Disabling may go on with another dialog.
  async function afterLastCoach(proceed: () => Promise<void>): Promise<void> {
    await proceed();
    if (dialog?.kind === 'last-coach') dialog = null;
  }
  async function erased(person: Person): Promise<void> {
    dialog = null;
    toast.show(s.erase.done({ name: person.display_name }));
    await tick();
    onerase(person);
  }
</script>

{#if dialog?.kind === 'add'}
  <PersonDialog defaultRole={dialog.role} ondone={created} {onlist} {onrelease} {onclose} />
{:else if dialog?.kind === 'edit'}
  <PersonDialog person={dialog.person} ondone={edited} {onrelease} {onclose} />
{:else if dialog?.kind === 'add-list'}
  <AddListDialog text={dialog.text} defaultRole={dialog.role} {onadded} {onclose} />
{:else if dialog?.kind === 'links'}
  <LinksDialog people={dialog.people} {onclose} />
{:else if dialog?.kind === 'link' || dialog?.kind === 'new-address'}
  <LinkDialog person={dialog.person} replaced={dialog.kind === 'new-address'} {onclose} />
{:else if dialog?.kind === 'last-coach'}
  {const { person, proceed } = $derived(dialog)}
  <LastCoachDialog {person} proceed={() => afterLastCoach(proceed)} {onclose} />
{:else if dialog?.kind === 'factor'}
  <ResetFactor person={dialog.person} {onclose} />
{:else if dialog?.kind === 'methods'}
  <MethodsPanel
    person={dialog.person}
    {onchange}
    onedit={(person) => (dialog = { kind: 'edit', person })}
    {onclose}
  />
{:else if dialog?.kind === 'tokens'}
  <SidePanel
    open
    title={accountText.tokens.ofNamed({ name: dialog.person.display_name })}
    {onclose}
  >
    <ApiTokens owner={dialog.person.id} />
  </SidePanel>
{:else if dialog?.kind === 'erase'}
  {const { person } = $derived(dialog)}
  <EraseAccount
    {person}
    ondone={erased}
    onhandover={() => (dialog = { kind: 'handover', person })}
    {onclose}
  />
{:else if dialog?.kind === 'handover' || dialog?.kind === 'disable'}
  {const disabling = $derived(dialog.kind === 'disable')}
  <HandoverDialog
    person={dialog.person}
    {disabling}
    ondone={disabling ? disable : handedOver}
    {onclose}
  />
{/if}
