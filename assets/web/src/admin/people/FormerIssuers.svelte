<!-- Issuers that have accounts but are not in the settings. Hidden if there are none. -->
<script lang="ts">
  import { http } from '../../lib/api/http.ts';
  import { issuerText as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Confirm from '../../ui/Confirm.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import ListItem from '../../ui/ListItem.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import Select from '../../ui/Select.svelte';
  import { toast } from '../../ui/toast.svelte.ts';

  let { reload, onmove }: { reload: () => Promise<unknown>; onmove: () => void } = $props();
  const issuers = new Resource(() => http.get('/admin/issuers'));
  let from = $state('');
  let to = $state('');
  let all = $derived(issuers.value?.items ?? []);
  let former = $derived(all.filter(({ name }) => name === null));
  let options = $derived(
    all.filter(({ name }) => name !== null).map(({ issuer }) => ({ value: issuer, label: issuer })),
  );

  function ask(issuer: string): void {
    from = issuer;
    to = options[0]?.value ?? '';
  }

  async function move(): Promise<void> {
    await http.post('/admin/issuers/move', { body: { from, to } });
    // The dialog stays until the page is current, because its other lists name the old issuer.
    await Promise.all([issuers.load(), reload()]);
    onmove();
    toast.show(former.some(({ issuer }) => issuer === from) ? s.left : s.moved);
  }
</script>

{#if former.length > 0 && options.length > 0}
  <Disclosure heading title={s.title} hint={s.hint}>
    <ul>
      {#each former as { issuer, accounts } (issuer)}
        <ListItem title={issuer} detail={s.accounts({ n: accounts })}>
          <Button onclick={() => ask(issuer)}>{s.move}</Button>
        </ListItem>
      {/each}
    </ul>
  </Disclosure>
{/if}

{#if from}
  <Confirm
    title={s.move}
    text={s.warning({ issuer: from })}
    action={s.confirm}
    run={move}
    onclose={() => (from = '')}
  >
    <Select name="to" label={s.to} {options} bind:value={to} />
  </Confirm>
{/if}
