<!-- The row of the language model, which an admin can set up here unless the operator has. -->
<script lang="ts">
  import { llmApi, type LlmSetup } from '../api/llm.ts';
  import type { Service, TestResult } from '../api/services.ts';
  import { llmSetupText as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Confirm from '../../ui/Confirm.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import LlmServerDialog from './LlmServerDialog.svelte';
  import ServiceRow from './ServiceRow.svelte';

  interface Props {
    service: Service | undefined;
    setup: LlmSetup;
    reload: () => Promise<void>;
  }
  let { service, setup, reload }: Props = $props();
  let dialog = $state<'edit' | 'remove' | null>(null);
  let row = $state<ServiceRow>();
  let removal = $derived(setup.set_by_operator ? s.forget : s.turnOff);
  let actions = $derived(
    setup.stored
      ? [{ label: removal.action, danger: true, divided: true, run: () => (dialog = 'remove') }]
      : [],
  );
  let detail = $derived.by(() => {
    const receives = setup.sends_answers ? s.receivesAll : s.receivesOnRequest;
    const parts = [receives({ withJob: setup.sends_job }), setup.set_by_operator && s.byOperator];
    return parts.filter(Boolean).join(' · ');
  });

  async function changed(message: string, tested?: TestResult): Promise<void> {
    row?.clearResult();
    await reload();
    if (tested) row?.showResult(tested);
    dialog = null;
    toast.show(message);
  }

  async function remove(): Promise<void> {
    await llmApi.remove(setup);
    await changed(s.removed);
  }
</script>

<ServiceRow bind:this={row} kind="llm" {service} {actions} {detail}>
  {#if !setup.set_by_operator}
    {#if setup.stored?.needs_key}
      <Button variant="primary" onclick={() => (dialog = 'edit')}>{s.enterKey}</Button>
      <Button onclick={() => (dialog = 'remove')}>{removal.action}</Button>
    {:else if service}
      <Button aria-label={s.editOf} onclick={() => (dialog = 'edit')}>{s.edit}</Button>
    {:else}
      <Button onclick={() => (dialog = 'edit')}>{s.setUp}</Button>
    {/if}
  {/if}
  {#if dialog === 'edit'}
    <LlmServerDialog {setup} onsaved={changed} onclose={() => (dialog = null)} />
  {:else if dialog === 'remove'}
    <Confirm {...removal} danger run={remove} onclose={() => (dialog = null)} />
  {/if}
</ServiceRow>
