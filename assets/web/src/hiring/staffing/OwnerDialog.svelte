<!-- Gives a position to another manager. -->
<script lang="ts">
  import { hiring, type Position } from '../../api/hiring.ts';
  import { type Ownership, staffing } from '../../shared/api/staffing.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import Modal from '../../parts/Modal.svelte';
  import { decides } from '../../lib/roles.ts';
  import { staffingText, t } from '#messages';
  import FormDialog from '../../ui/FormDialog.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import Select from '../../ui/Select.svelte';

  interface Props {
    position: Position;
    ownership: Ownership | null;
    ondone: (now: Ownership) => Promise<void>;
    onclose: () => void;
  }
  let { position, ownership, ondone, onclose }: Props = $props();
  const s = staffingText.owner;
  const form = new Form();
  const managers = new Resource(async () =>
    (await hiring.interviewers()).items
      .filter(({ id, role }) => decides(role) && id !== position.owner)
      .map(({ id, display_name }) => ({ value: id, label: display_name })),
  );
  let owner = $state('');
  let name = $derived(ownership?.responsible?.display_name);
  const run = async (): Promise<void> => ondone(await staffing.setOwner(position.id, owner));
</script>

{#snippet current()}
  {#if name}<p>{ownership?.owner ? s.about({ name }) : s.standIn({ name })}</p>{/if}
{/snippet}

{#if ownership?.may_change === false}
  <Modal open title={s.title} {onclose}>
    {@render current()}
    <p class="soft">{s.locked}</p>
  </Modal>
{:else}
  <FormDialog
    title={s.title}
    action={s.change}
    {form}
    checks={{ owner: owner ? undefined : t.required }}
    {run}
    {onclose}
  >
    {@render current()}
    <Loaded resource={managers}>
      {#snippet children(options)}
        <Select
          name="owner"
          label={s.label}
          about={options.length === 0 ? s.noOther : position.restricted ? s.restricted : ''}
          options={[{ value: '', label: s.choose }, ...options]}
          error={form.errors['owner']}
          bind:value={owner}
        />
      {/snippet}
    </Loaded>
  </FormDialog>
{/if}
