<!-- Whether a practice is handed in, and the next step for its assignment. -->
<script lang="ts">
  import { dateTime } from '../../../formats.ts';
  import Notice from '../../../parts/Notice.svelte';
  import type { Coaching } from '../../api/review.ts';
  import { Starter } from '../../start/starter.svelte.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Button from '../../../ui/Button.svelte';
  import Confirm from '../../../ui/Confirm.svelte';
  import Disclosure from '../../../ui/Disclosure.svelte';
  import Lazy from '../../../ui/Lazy.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { memberApi, type OwnAssignment } from './api.ts';
  import Due from './Due.svelte';
  import { memberText as s } from '#messages';
  import { coachNames } from '../coachNames.ts';

  interface Props {
    interview: string;
    assignment: OwnAssignment;
    coaching: Coaching;
    hasAnswers: boolean;
    onchanged: () => Promise<void>;
  }
  let { interview, assignment, coaching, hasAnswers, onchanged }: Props = $props();
  const starter = new Starter();

  let heading = $state<HTMLElement>();
  let dialog = $state<'handIn' | 'takeBack' | null>(null);
  let { hand_in: round, comments } = $derived(coaching);
  let { id, open, practice, rounds } = $derived(assignment);
  let canHandIn = $derived(open && !round && hasAnswers);
  let isWaiting = $derived(round !== null && !round.reviewed_at);
  let about = $derived.by(() => {
    const coaches = coachNames(assignment.coaches);
    if (!open) return s.archived;
    if (!round) return hasAnswers ? s.private(coaches) : s.noAnswers;
    if (isWaiting) return s.waiting(coaches);
    return comments.length === 0 ? s.noComments : '';
  });

  // The pressed button is gone afterwards.
  async function changed(): Promise<void> {
    await onchanged();
    heading?.focus();
  }
  async function takeBack(): Promise<void> {
    await memberApi.takeBack(interview);
    dialog = null;
    toast.show(s.takeBack.done);
    await changed();
  }
</script>

<section class="card stack tight no-print" aria-label={s.assignment}>
  <div class="row apart">
    <div class="stack tight words">
      <h2 class="row" tabindex="-1" bind:this={heading}>
        {assignment.group_name}
        {#if !round}
          <Badge>{s.states.private}</Badge>
        {:else if isWaiting}
          <Badge tone="info">{s.states.handedIn}</Badge>
        {:else}
          <Badge tone="good">{s.states.reviewed}</Badge>
        {/if}
      </h2>
      {#if about}<p>{about}</p>{/if}
      {#if round}
        <p class="small soft">{s.handedInAt({ when: dateTime(round.handed_in_at) })}</p>
      {:else if open}
        <Due {assignment} />
      {/if}
    </div>
    <div class="row">
      {#if canHandIn}
        <Button variant="primary" onclick={() => (dialog = 'handIn')}>{s.steps.handIn}</Button>
      {/if}
      {#if open}
        {@const variant = canHandIn || isWaiting ? 'plain' : 'primary'}
        {#if practice && practice.interview_id !== interview}
          {@const page = practice.finished ? 'reports' : 'rooms'}
          <Button {variant} href="/{page}/{practice.interview_id}">{s.latest}</Button>
        {:else}
          {@const start = () => starter.start(id, () => memberApi.start(id))}
          <Button {variant} busy={starter.pending === id} onclick={start}>
            {canHandIn ? s.againFirst : s.steps.again}
          </Button>
        {/if}
      {/if}
      {#if round}
        <Button variant="quiet" onclick={() => (dialog = 'takeBack')}>{s.takeBack.action}</Button>
      {/if}
    </div>
  </div>
  {#if starter.problem}<Notice kind="bad" text={starter.problem} />{/if}
  {#if rounds.some((one) => one.interview_id !== interview)}
    <Disclosure title={s.rounds({ count: rounds.length })}>
      <ol>
        {#each rounds as one, index (one.interview_id)}
          {@const name = s.round({ number: index + 1, when: dateTime(one.handed_in_at) })}
          <li class="row">
            {#if one.interview_id === interview}
              {name} {s.thisRound}
            {:else}
              <a href="/reports/{one.interview_id}">{name}</a>
            {/if}
            {#if one.reviewed_at}<Badge tone="good">{s.states.reviewed}</Badge>{/if}
          </li>
        {/each}
      </ol>
    </Disclosure>
  {/if}
</section>

{#if dialog === 'handIn'}
  <Lazy load={() => import('./HandInDialog.svelte')}>
    {#snippet children(Dialog)}
      <Dialog {assignment} {interview} ondone={changed} onclose={() => (dialog = null)} />
    {/snippet}
  </Lazy>
{:else if dialog === 'takeBack'}
  {@const { title, text, action, again, final } = s.takeBack}
  <Confirm {title} {text} {action} run={takeBack} onclose={() => (dialog = null)}>
    <p>{open ? again : final}</p>
  </Confirm>
{/if}

<style>
  .words {
    flex: 1 1 18rem;
    overflow-wrap: anywhere;
  }
  h2 {
    gap: var(--s1) var(--s2);
    outline: none;
  }
  section > :global(details) {
    margin-block: var(--s2) calc(-1 * var(--s3));
  }
  li {
    min-height: var(--target);
  }
</style>
