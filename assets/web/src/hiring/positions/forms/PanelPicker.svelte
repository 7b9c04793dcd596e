<!-- An interview's interviewers and, if there are several, its lead. -->
<script lang="ts">
  import type { Form } from '../../../parts/form.svelte.ts';
  import { appointmentText, formText } from '#messages';
  import Select from '../../../ui/Select.svelte';
  import { leadOf } from '../../../positions/appointment.ts';
  import type { Colleague } from '../../../positions/position.ts';
  import PeoplePicker from './PeoplePicker.svelte';

  interface Props {
    name: string;
    interviewers: string[];
    // The preferred lead; `leadOf` gives the one who leads.
    lead: string;
    people: readonly Colleague[];
    form: Form;
  }
  let { name, interviewers = $bindable(), lead = $bindable(), people, form }: Props = $props();
  let chosen = $derived(people.filter(({ id }) => interviewers.includes(id)));
</script>

<PeoplePicker
  {name}
  legend={formText.people.interviewers}
  {people}
  error={form.errors[name]}
  bind:chosen={interviewers}
/>
{#if chosen.length > 1}
  <Select
    name="lead"
    label={appointmentText.fields.lead}
    options={chosen.map(({ id, display_name }) => ({ value: id, label: display_name }))}
    error={form.errors['lead']}
    bind:value={() => leadOf({ interviewers, lead }), (id) => (lead = id)}
  />
{/if}
