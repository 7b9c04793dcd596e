<!-- Offers a new coach for the groups of a person whose account is about to be disabled. -->
<script lang="ts">
  import { admin, lastCoachText as s } from '#messages';
  import type { Person } from '../../api/types.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import LastCoachNotice from '../../shared/people/LastCoachNotice.svelte';
  import FormDialog from '../../ui/FormDialog.svelte';
  import { setCoaches } from './coaching.ts';
  import NewCoach from './NewCoach.svelte';

  interface Props {
    person: Person;
    // Goes on with disabling, and closes or replaces this dialog.
    proceed: () => Promise<void>;
    onclose: () => void;
  }
  let { person, proceed, onclose }: Props = $props();
  const form = new Form();
  let groups = $derived(person.only_coach_of ?? []);
  let successor = $state('');

  async function run(): Promise<void> {
    // The person stays a coach too, so that enabling the account gives the groups back.
    if (successor) await setCoaches(groups, [person.id, successor]);
    await proceed();
  }
</script>

<FormDialog
  title={s.disableTitle({ name: person.display_name })}
  action={admin.people.disable}
  checks={{}}
  {form}
  {run}
  {onclose}
>
  <LastCoachNotice {groups} />
  <NewCoach leaver={person.id} error={form.errors['person_ids']} bind:value={successor} />
</FormDialog>
