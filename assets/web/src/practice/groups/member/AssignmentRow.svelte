<!-- One assignment on the Practise page, with its next step. -->
<script lang="ts">
  import { date } from '../../../formats.ts';
  import Notice from '../../../parts/Notice.svelte';
  import { Starter } from '../../start/starter.svelte.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Button from '../../../ui/Button.svelte';
  import Disclosure from '../../../ui/Disclosure.svelte';
  import Lazy from '../../../ui/Lazy.svelte';
  import { memberApi, type OwnAssignment } from './api.ts';
  import Due from './Due.svelte';
  import { isFinished, isOverdue, nextStep } from './steps.ts';
  import { memberText as s, t } from '#messages';

  interface Props {
    assignment: OwnAssignment;
    isPrimary: boolean;
    onhandedin: () => void;
  }
  let { assignment, isPrimary, onhandedin }: Props = $props();
  // About six lines on a phone. A longer note is folded.
  const NOTE_SHOWN_MAX = 280;
  const starter = new Starter();
  const uid = $props.id();

  let handingIn = $state<string>();
  let { id, title, note, practice, rounds, unread } = $derived(assignment);
  let step = $derived(nextStep(assignment));
  let report = $derived((practice?.finished ? practice : rounds.at(-1))?.interview_id);

  function act(): void {
    if (step.kind === 'handIn') handingIn = practice?.interview_id;
    else void starter.start(id, () => memberApi.start(id));
  }
</script>

<li class="stack tight">
  <div class="top">
    <div>
      <div class="row">
        <h3 id={uid}>
          {#if report}<a href="/reports/{report}">{title}</a>{:else}{title}{/if}
        </h3>
        {#if unread}
          <Badge tone="info">{s.states.unread}</Badge>
        {:else if isOverdue(assignment)}
          <Badge tone="warn">{s.states.overdue}</Badge>
        {:else if step.kind === 'again'}
          <Badge tone="good">{s.states.reviewed}</Badge>
        {/if}
      </div>
      <p class="small soft">
        {assignment.group_name} · {s.size({
          count: assignment.questions.length,
          isMock: assignment.style === 'mock',
        })}
      </p>
      <Due {assignment} />
    </div>
    <Button
      variant={isPrimary ? 'primary' : 'plain'}
      aria-describedby={uid}
      busy={starter.pending === id}
      {...step.href ? { href: step.href } : { onclick: act }}
    >
      {s.steps[step.kind]}
    </Button>
  </div>
  {#if assignment.reminded_at && rounds.length === 0}
    <p class="small reminder">{s.reminded({ when: date(assignment.reminded_at) })}</p>
  {/if}
  {#if note && !unread}
    {#if note.length > NOTE_SHOWN_MAX || isFinished(assignment)}
      <Disclosure title={s.note}><p class="note">{note}</p></Disclosure>
    {:else}
      <p class="note">
        <span class="hidden-text">{t.labelled({ label: s.note, value: '' })}</span>{note}
      </p>
    {/if}
  {/if}
  {#if starter.problem}<Notice kind="bad" text={starter.problem} />{/if}
  {#if handingIn}
    {@const interview = handingIn}
    <Lazy load={() => import('./HandInDialog.svelte')}>
      {#snippet children(Dialog)}
        <Dialog
          {assignment}
          {interview}
          ondone={onhandedin}
          onclose={() => (handingIn = undefined)}
        />
      {/snippet}
    </Lazy>
  {/if}
</li>

<style>
  li {
    padding-block: var(--s3);
    border-block-start: 1px solid var(--line);
  }
  li > :global(details) {
    margin-block: calc(-1 * var(--s2));
    border: 0;
  }
  .top {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: start;
    gap: var(--s3);
  }
  .row {
    gap: 0 var(--s2);
    margin-block-end: var(--s1);
  }
  .reminder {
    color: var(--warn);
  }
  .note {
    padding-inline-start: var(--s3);
    border-inline-start: 2px solid var(--line);
    white-space: pre-line;
  }
</style>
