<!-- In a mock interview: a menu with each request that can also be spoken. -->
<script lang="ts">
  import ActionMenu, { type Action } from '../../ui/ActionMenu.svelte';
  import { practiceText as s } from '#messages';
  import type { Answering } from './answering.svelte.ts';

  interface Props {
    answering: Answering;
    onskip: () => void;
    ontype: () => void;
  }
  let { answering, onskip, ontype }: Props = $props();
  const REQUESTS = ['repeat', 'think', 'restart'] as const;

  let actions = $derived.by((): Action[] => {
    const { isPatient, speaks } = answering;
    const requests = REQUESTS.map((request) => ({
      label: s.requests[request],
      run: () => void (answering.isBusy || answering.conversation?.ask(request)),
    }));
    if (!speaks) return requests;

    return [
      ...requests,
      { label: s.skipAnyway, run: onskip },
      { label: s.requests.type, run: ontype, divided: true },
      {
        label: isPatient ? s.requests.handsFree : s.patient,
        run: () => answering.setPatient(!isPatient),
      },
    ];
  });
</script>

<ActionMenu name={s.requests.label} {actions} />
