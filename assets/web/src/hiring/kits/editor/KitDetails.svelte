<!-- A kit's title, role and description, and whether it is offered for practice. -->
<script lang="ts">
  import { kits as s } from '#messages';
  import Checkbox from '../../../ui/Checkbox.svelte';
  import TextField from '../../../ui/TextField.svelte';
  import type { KitEdit } from '../../../kits/edit.ts';

  interface Props {
    kit: KitEdit;
    errors: Readonly<Record<string, string>>;
  }
  let { kit = $bindable(), errors }: Props = $props();
  const field = (name: 'title' | 'role' | 'description') => ({
    name,
    label: s.fields[name],
    error: errors[name],
  });
</script>

<div class="stack">
  <div class="pair">
    <TextField {...field('title')} autocomplete="off" bind:value={kit.title} />
    <TextField
      {...field('role')}
      optional
      placeholder={kit.title}
      autocomplete="off"
      bind:value={kit.role}
    />
  </div>
  <TextField {...field('description')} optional rows={2} bind:value={kit.description} />
  <Checkbox
    name="practice"
    label={s.fields.practice}
    about={kit.practice ? s.edit.practiceAbout : ''}
    bind:checked={kit.practice}
  />
</div>

<style>
  .stack {
    max-width: 50rem;
  }
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 16rem), 1fr));
    gap: var(--s4);
  }
</style>
