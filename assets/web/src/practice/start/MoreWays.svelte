<!-- The menu of the Practise page: rarer ways to practise, and their dialogs. -->
<script lang="ts">
  import { api } from '../../api/routes.ts';
  import { hires } from '../../lib/roles.ts';
  import Modal from '../../parts/Modal.svelte';
  import { session } from '../../session.svelte.ts';
  import { dailyText, jobs, startText as s, t } from '#messages';
  import ActionMenu, { type Action } from '../../ui/ActionMenu.svelte';
  import HintLevel from './HintLevel.svelte';
  import OwnQuestions from './OwnQuestions.svelte';
  import type { Starter } from './starter.svelte.ts';
  import type { StyleChoice } from './style.svelte.ts';

  let { starter, style }: { starter: Starter; style: StyleChoice } = $props();
  let ownOpen = $state(false);
  let hintsOpen = $state(false);

  const actions: Action[] = [
    { label: s.coach, run: () => void starter.start('coach', createForCoach) },
    { label: s.own, run: () => (ownOpen = true) },
    { label: dailyText.allQuestions, href: '/questions' },
    { label: jobs.saved, href: '/jobs' },
    { label: t.nav.facts, href: '/facts' },
    ...(hires(session.me?.role) ? [{ label: s.editKits, href: '/kits' }] : []),
    { label: s.hints, run: () => (hintsOpen = true) },
  ];

  // Without planned questions, the coach picks each one from the weakest competencies.
  async function createForCoach(): Promise<{ id: string }> {
    const practice = await api.startOwn([], 'general', s.coachTitle);
    await api.begin(practice.id);
    await api.nextQuestion(practice.id);
    return practice;
  }
</script>

<ActionMenu name={s.more} {actions} />
<Modal bind:open={ownOpen} title={s.own}><OwnQuestions {style} /></Modal>
<Modal bind:open={hintsOpen} title={s.hints}>
  <HintLevel onsaved={() => (hintsOpen = false)} />
</Modal>
