<!-- Adds a person, or edits `person`. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { ApiError } from '../../api/client.ts';
  import type { Person, Role } from '../../api/types.ts';
  import { address, Form, needed } from '../../parts/form.svelte.ts';
  import Notice from '../../parts/Notice.svelte';
  import { isPlaceholder } from '../../lib/address.ts';
  import LastCoachNotice from '../../shared/people/LastCoachNotice.svelte';
  import {
    offeredRoles,
    type RoleChoice,
    roleDescription,
    roleName,
    roleOptions,
    storedRole,
  } from '../../shared/people/roleNames.ts';
  import { addressChangeText, admin, choiceText, methodsText, peopleText } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Checkbox from '../../ui/Checkbox.svelte';
  import FormDialog from '../../ui/FormDialog.svelte';
  import RadioGroup from '../../ui/RadioGroup.svelte';
  import Select from '../../ui/Select.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { allowCoaching, setCoaches } from './coaching.ts';
  import NewCoach from './NewCoach.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import { fullLabel } from './methods.ts';
  import { facts } from '../../lib/merge.ts';
  import { Editor } from '../../ui/editor.svelte.ts';
  import StaleNotice from '../../ui/StaleNotice.svelte';
  import { http } from '../../lib/api/http.ts';

  interface Props {
    person?: Person;
    defaultRole?: Role;
    ondone: (person: Person, hasNewAddress: boolean) => void;
    // Switches to adding a list, which starts with what was typed.
    onlist?: (role: RoleChoice, text: string) => void;
    // A disabled account has given up the address.
    onrelease: () => void;
    onclose: () => void;
  }
  let { person, defaultRole = 'candidate', ondone, onlist, onrelease, onclose }: Props = $props();
  const s = admin.people;
  const before = untrack(() => person);
  const form = new Form();
  // A person cannot become a service account, nor the reverse.
  const roles = offeredRoles(before?.role).filter(
    (value) => !before || (value === 'service') === (before.role === 'service'),
  );
  const options = roleOptions(roles);
  const path = { id: before?.id ?? '' };
  type Account = Pick<Person, 'display_name' | 'email' | 'role'>;
  const blank = { display_name: '', email: '', role: untrack(() => defaultRole) };
  const editor = new Editor<Account, Account>(before ?? blank, {
    read: () => http.get('/people/{id}', { path }),
    valuesOf: (stored) => ({
      display_name: stored.display_name,
      email: isPlaceholder(stored.email) ? '' : stored.email,
      role: stored.role,
    }),
    describe: (values) =>
      facts({
        [s.name]: values.display_name,
        [s.email]: values.email,
        [s.role]: roleName(values.role),
      }),
  });
  let { display_name: name, email, role } = $derived(editor.values);
  const wasCoach = !!before?.is_coach;
  let isCoach = $state(wasCoach);
  let choice = $derived<RoleChoice>(role === 'candidate' && isCoach ? 'coach' : role);
  // An admin needs no permission, and a service account gets none.
  let offersCoaching = $derived(role !== 'admin' && role !== 'service');
  // Their groups may have changed since the list was read.
  const current = new Resource(async () => (before ? http.get('/people/{id}', { path }) : null));
  let lostGroups = $derived(
    offersCoaching && !isCoach ? ((current.value ?? before)?.only_coach_of ?? []) : [],
  );
  let successor = $state('');
  // Kept, so that trying again after a failure does not add them twice.
  let added: Person | undefined;
  let hasHandedOver = false;

  const methods = before?.sign_in_methods ?? [];
  let entered = $derived({ email: email.trim().toLowerCase(), display_name: name.trim(), role });
  let hadAddress = $derived(editor.base.email !== '');
  // The answer decides whether the people who could sign in so far still can.
  let asksOwner = $derived(methods.length > 0 && hadAddress && entered.email !== editor.base.email);
  let owner = $state<'same' | 'other'>();
  // The address that the server reported as a disabled account's.
  let leaversAddress = $state<string>();
  let offersTaking = $derived(entered.email === leaversAddress);
  let takesAddress = $state(false);
  let checks = $derived({
    display_name: needed(name),
    email: before && !hadAddress && !entered.email ? undefined : address(email),
    owner: asksOwner && !owner ? choiceText.required : undefined,
  });
  let emailAbout = $derived.by(() => {
    if (before?.sign_in_email) return peopleText.typedAbout({ email: before.sign_in_email });
    return before?.former_email ? methodsText.formerly({ email: before.former_email }) : '';
  });

  function choose(chosen: RoleChoice): void {
    if (chosen === 'coach' || chosen === 'candidate') isCoach = chosen === 'coach';
    editor.values.role = storedRole(chosen);
  }

  async function run(): Promise<void> {
    const isTaking = offersTaking && takesAddress;
    try {
      await save(isTaking ? { take_address: true } : {});
      if (isTaking) onrelease();
    } catch (error) {
      const problems = error instanceof ApiError ? [error, ...error.fields] : [];
      if (problems.some(({ key }) => key === 'email_of_disabled_account')) {
        [leaversAddress, takesAddress] = [entered.email, false];
      }
      throw error;
    }
  }

  async function save(taking: { take_address?: boolean }): Promise<void> {
    const target =
      before ?? (added ??= await http.post('/people', { body: { ...entered, ...taking } }));
    const changesCoaching = offersCoaching && isCoach !== wasCoach;
    if (successor && !hasHandedOver && lostGroups.length > 0) {
      await setCoaches(lostGroups, [target.id, successor]);
      hasHandedOver = true;
    }
    if (changesCoaching) await allowCoaching(target.id, isCoach);
    const is_coach = changesCoaching ? isCoach : wasCoach;
    if (!before) return ondone({ ...target, is_coach }, false);

    const changes = Object.entries(entered).filter(
      ([field, value]) => editor.base[field as keyof typeof entered] !== value,
    );
    if (changes.length === 0)
      return changesCoaching ? ondone({ ...before, is_coach }, false) : onclose();

    const isAnswered = methods.length > 0 && entered.email !== editor.base.email;
    const answer = isAnswered ? { same_person: !asksOwner || owner === 'same' } : {};
    const body = { ...Object.fromEntries(changes), ...answer, ...taking };
    if (!(await editor.save((headers) => http.patch('/people/{id}', { path, headers, body }))))
      return;

    ondone({ ...(editor.stored as Person), is_coach }, 'email' in body);
  }
</script>

<FormDialog
  title={before ? s.changeNamed({ name: before.display_name }) : s.addTitle}
  action={before ? s.save : s.add}
  {form}
  {checks}
  {run}
  {onclose}
>
  <StaleNotice changes={editor.changes} />
  {#if before?.email_error}<Notice
      kind="warn"
      text={s.bouncedAbout({ why: before.email_error })}
    />{/if}
  <TextField
    name="display_name"
    autocomplete="off"
    label={s.name}
    error={form.errors['display_name']}
    bind:value={editor.values.display_name}
  />
  <TextField
    name="email"
    type="email"
    autocomplete="off"
    label={s.email}
    about={emailAbout}
    error={form.errors['email']}
    bind:value={editor.values.email}
  />
  {#if offersTaking}
    <Checkbox
      name="take_address"
      label={addressChangeText.take}
      about={addressChangeText.takeAbout}
      bind:checked={takesAddress}
    />
  {/if}
  {#if asksOwner}
    <RadioGroup
      name="owner"
      label={addressChangeText.question}
      about={addressChangeText.methods({ names: methods.map(fullLabel) })}
      options={[
        { value: 'same', label: addressChangeText.same, about: addressChangeText.sameAbout },
        { value: 'other', label: addressChangeText.other, about: addressChangeText.otherAbout },
      ]}
      error={form.errors['owner']}
      bind:value={owner}
    />
  {/if}
  <Select
    name="role"
    label={s.role}
    about={roleDescription(role, isCoach)}
    {options}
    error={form.errors['role']}
    bind:value={() => choice, choose}
  />
  {#if offersCoaching && role !== 'candidate'}
    <Checkbox label={peopleText.mayCoach} about={peopleText.mayCoachAbout} bind:checked={isCoach} />
  {/if}
  {#if lostGroups.length > 0}
    <LastCoachNotice groups={lostGroups} />
    <NewCoach leaver={path.id} error={form.errors['person_ids']} bind:value={successor} />
  {/if}
  {#snippet secondary()}
    {#if onlist}
      {const text = $derived([name, email].filter((part) => part.trim()).join(', '))}
      <Button variant="quiet" onclick={() => onlist(choice, text)}>{s.addMany}</Button>
    {/if}
  {/snippet}
</FormDialog>
