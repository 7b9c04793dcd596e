<!-- Sets how often the room shows live hints. -->
<script lang="ts">
  import { api } from '../../api/routes.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import { startText as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import Select from '../../ui/Select.svelte';
  import { toast } from '../../ui/toast.svelte.ts';

  let { onsaved }: { onsaved: () => void } = $props();
  const LEVELS = [
    { value: 1, label: s.hintLevels.rare },
    { value: 2, label: s.hintLevels.occasional },
    { value: 3, label: s.hintLevels.frequent },
  ] as const;
  const form = new Form();
  const context = new Resource(api.context);
  let level = $derived(context.value?.assist_intensity ?? 2);

  async function save(): Promise<void> {
    // The request replaces the CV too, so it carries the newest one.
    await api.saveContext({ ...(await api.context()), assist_intensity: level });
    onsaved();
    toast.show(s.hintsSaved);
  }
</script>

<Loaded resource={context}>
  <form class="stack" onsubmit={(event) => form.submit(event, {}, save)}>
    <FormTrouble {form} />
    <Select name="assist_intensity" label={s.hintsLabel} options={LEVELS} bind:value={level} />
    <div><Button submit variant="primary" busy={form.busy}>{s.save}</Button></div>
  </form>
</Loaded>
