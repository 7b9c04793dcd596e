<!-- An appointment's time zone and place. A phone call has no place. -->
<script lang="ts">
  import Field from '../../../parts/Field.svelte';
  import type { Form } from '../../../parts/form.svelte.ts';
  import { CITIES } from '../../../lib/cities.ts';
  import { appointmentText } from '#messages';
  import TextField from '../../../ui/TextField.svelte';
  import { allZones, city } from '../../../positions/zone.ts';
  import type { Format } from '../../../shared/rounds/format.ts';

  interface Props {
    zone: string;
    place: string;
    format: Format;
    // The round's address, which applies if the place is empty.
    address?: string;
    form: Form;
  }
  let { zone = $bindable(), place = $bindable(), format, address = '', form }: Props = $props();
  const s = appointmentText.fields;
  const uid = $props.id();
</script>

<div>
  <Field name="time_zone" label={s.zone} error={form.errors['time_zone']}>
    {#snippet children(wiring)}
      <input {...wiring} class="input" list={uid} autocomplete="off" bind:value={zone} />
    {/snippet}
  </Field>
  {#if format !== 'phone'}
    <TextField
      name="place"
      label={format === 'on_site' ? s.address : s.place}
      placeholder={address}
      optional
      error={form.errors['place']}
      bind:value={place}
    />
  {/if}
</div>
<datalist id={uid}>
  {#each allZones() as name (name)}<option value={name}>{city(name)}</option>{/each}
  {#each CITIES as one (one.name)}<option value={one.name}>{one.zone}</option>{/each}
</datalist>

<style>
  div {
    display: grid;
    gap: var(--s4) var(--s3);
  }
  @media (min-width: 36rem) {
    div {
      grid-template-columns: 2fr 3fr;
    }
  }
</style>
