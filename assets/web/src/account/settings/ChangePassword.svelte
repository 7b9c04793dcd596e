<!-- Changes the person's password, which ends their other sessions. -->
<script lang="ts">
  import { api } from '../../api/routes.ts';
  import { Form, needed, newPassword } from '../../parts/form.svelte.ts';
  import Password from '../../parts/Password.svelte';
  import { accountText } from '#messages';
  import FormDialog from '../../ui/FormDialog.svelte';
  import { toast } from '../../ui/toast.svelte.ts';

  let { ondone, onclose }: { ondone: () => void; onclose: () => void } = $props();
  const s = accountText.account;
  const form = new Form();
  let current = $state('');
  let chosen = $state('');
  let checks = $derived({ current_password: needed(current), new_password: newPassword(chosen) });

  async function run(): Promise<void> {
    await api.changePassword({ current_password: current, new_password: chosen });
    toast.show(s.changed);
    ondone();
    onclose();
  }
</script>

<FormDialog title={s.change} action={s.change} {form} {checks} {run} {onclose}>
  <Password
    name="current_password"
    label={s.current}
    error={form.errors['current_password']}
    bind:value={current}
  />
  <Password
    fresh
    name="new_password"
    label={s.fresh}
    error={form.errors['new_password']}
    bind:value={chosen}
  />
</FormDialog>
