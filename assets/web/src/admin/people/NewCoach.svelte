<!-- Chooses who takes over groups. The value is empty until someone is chosen. -->
<script lang="ts">
  import { lastCoachText as s } from '#messages';
  import { possibleCoaches } from '../../shared/api/coaches.ts';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import Select from '../../ui/Select.svelte';

  interface Props {
    value: string;
    // The id of the coach who is about to go.
    leaver?: string;
    error?: string | undefined;
  }
  let { value = $bindable(), leaver, error }: Props = $props();
  const people = new Resource(possibleCoaches);
  let options = $derived([
    { value: '', label: s.nobody },
    ...(people.value ?? [])
      .filter(({ id }) => id !== leaver)
      .map(({ id, display_name }) => ({ value: id, label: display_name })),
  ]);
</script>

<Loaded resource={people}>
  <Select
    name="person_ids"
    label={s.newCoach}
    about={s.newCoachAbout}
    {options}
    {error}
    bind:value
  />
</Loaded>
