<!-- Adds a calibration. It is open while `basedOn` is set, and keeps its text when closed. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { api } from '../../shared/api/admin.ts';
  import { Form, needed } from '../../parts/form.svelte.ts';
  import { admin } from '#messages';
  import FormDialog from '../../ui/FormDialog.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import TextField from '../../ui/TextField.svelte';

  interface Props {
    basedOn: string | null;
    ondone: (message: string) => void;
    onclose: () => void;
  }
  let { basedOn, ondone, onclose }: Props = $props();
  const s = admin.calibrations;
  const form = new Form();
  let version = $state('');
  let toml = $state('');
  let source = $state.raw<Resource<string> | null>(null);
  let checks = $derived({ version: needed(version), toml: needed(toml) });

  $effect(() => {
    const base = basedOn;
    if (!base || untrack(() => toml)) return;
    source = new Resource(async () => (toml = (await api.calibration(base)).toml));
  });

  async function run(): Promise<void> {
    await api.addCalibration(version.trim(), toml);
    version = toml = '';
    ondone(s.added);
  }
</script>

{#if basedOn && source}
  <FormDialog wide title={s.add} action={s.take} {form} {checks} {run} {onclose}>
    <p class="soft">{s.addAbout}</p>
    <TextField
      name="version"
      autocomplete="off"
      label={s.version}
      error={form.errors['version']}
      bind:value={version}
    />
    <Loaded resource={source}>
      <TextField
        code
        name="toml"
        rows={14}
        label={s.toml}
        error={form.errors['toml']}
        bind:value={toml}
      />
    </Loaded>
  </FormDialog>
{/if}
