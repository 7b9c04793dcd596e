<!-- A candidate's events, emails and comments, newest first. -->
<script lang="ts">
  import Mail from '@lucide/svelte/icons/mail';
  import { tick } from 'svelte';
  import type { Candidate } from '../../shared/api/candidates.ts';
  import { nearTime } from '../../shared/rounds/times.ts';
  import { clock, dateFormat } from '../../formats.ts';
  import { asSentence } from '../../lib/errors.ts';
  import { candidateText } from '#messages';
  import { emailName } from '../../shared/mail/emailName.ts';
  import { sendTime } from '../../shared/mail/sendTime.ts';
  import Badge from '../../ui/Badge.svelte';
  import Button from '../../ui/Button.svelte';
  import Comment from './Comment.svelte';
  import { standardText } from './standardText.ts';

  let { candidate, onsaved }: { candidate: Candidate; onsaved: (saved: Candidate) => void } =
    $props();
  const s = candidateText.timeline;
  const FIRST = 30;
  let showsAll = $state(false);
  let list = $state<HTMLElement>();
  // An applicant adds themselves and their files. "Applied" says that.
  let events = $derived.by(() => {
    const applied = candidate.timeline.filter(({ kind }) => kind === 'applied').map(({ at }) => at);
    const implied = ['added', 'reinstated', 'details_edited', 'cv_uploaded'];
    return candidate.timeline
      .filter(({ kind, at }) => !implied.includes(kind) || !applied.includes(at))
      .filter((event) => event.kind !== 'interview_started' || hasRoom(event));
  });
  // Older events are folded, but comments never are.
  let entries = $derived(
    [...candidate.comments, ...(showsAll ? events : events.slice(0, FIRST))].sort(
      (a, b) => Date.parse(b.at) - Date.parse(a.at),
    ),
  );

  function describe(event: (typeof events)[number]): string {
    const [subject, round, by] = [event.subject ?? '', event.reason ?? '', event.by ?? ''];
    const values = { subject, position: subject, interview: subject, round, by, hasActor: !!by };
    const more = { name: event.interviewer ?? '', isCall: event.format === 'phone' };
    if (event.kind === 'interview_finished' && !hasRoom(event)) return s.tookPlace(values);
    const upload = event.kind === 'cv_uploaded' && describeUpload(event.at, by);
    return upload || s.events[event.kind]({ ...values, ...more });
  }
  // Only a file that is still stored has a name: deleting it deletes that too.
  function describeUpload(at: string, by: string): string | undefined {
    const stored = [...candidate.documents, ...(candidate.earlier_cvs ?? [])];
    const name = stored.find(({ uploaded_at }) => uploaded_at === at)?.file_name;
    const old = stored.find(({ replaced_at }) => replaced_at === at)?.file_name;
    return name && (old ? s.replaced({ by, name, old }) : s.uploaded({ by, name }));
  }
  // A phone call or a visit has no start and finish of its own.
  function hasRoom({ format }: Candidate['timeline'][number]): boolean {
    return (format ?? 'video') === 'video';
  }
  // Not "Today", which beside the time of the entry would be ambiguous.
  function dayAndTime(time: string): string {
    const day = dateFormat({ weekday: 'short', day: 'numeric', month: 'short' });
    return `${day.format(new Date(time))}, ${clock(time)}`;
  }
  async function showAll(): Promise<void> {
    showsAll = true;
    await tick();
    list?.querySelectorAll<HTMLElement>('li[tabindex]')[FIRST]?.focus();
  }
</script>

<ol bind:this={list}>
  {#each entries as entry, n ('kind' in entry ? n : entry.id)}
    {#if 'kind' in entry}
      {const { kind, by, at, reason, email } = $derived(entry)}
      <li tabindex="-1">
        <span class={['marker', { dot: !email }]}>
          {#if email}<Mail />{/if}
        </span>
        {#if email}
          <p>
            {s.events.email({ subject: email.subject ?? emailName(email.kind) })}
            <Badge tone={email.status === 'failed' ? 'bad' : 'neutral'}>
              {s.delivery[email.status]}
            </Badge>
          </p>
          {#if email.send_at}<p class="small">
              {s.heldUntil({ when: sendTime(email.send_at) })}
            </p>{/if}
          {#if email.status === 'failed'}
            <p class="small">{asSentence(email.error ?? '')} {s.bounced}</p>
          {/if}
          {#if email.text}
            <details>
              <summary class="small">{s.message}</summary>
              <p class="written" dir="auto">{email.text}</p>
            </details>
          {/if}
        {:else if kind === 'moved_to_round' || kind === 'skipped_round'}
          <p>{describe(entry)}</p>
        {:else}
          <p>{describe(entry)}</p>
          {#if entry.moved}
            <p>{s.moved({ from: dayAndTime(entry.moved.from), to: dayAndTime(entry.moved.to) })}</p>
          {/if}
          {#if reason}<p class="written soft">
              <q dir="auto">{standardText(entry.reason_key, reason)}</q>
            </p>{/if}
        {/if}
        <p class="small soft">
          <time datetime={at}>{nearTime(at)}</time>{email && by ? ` · ${by}` : ''}
        </p>
      </li>
    {:else}
      <li><div class="comment"><Comment {candidate} comment={entry} {onsaved} /></div></li>
    {/if}
  {/each}
</ol>
{#if !showsAll && events.length > FIRST}
  <p><Button onclick={showAll}>{s.all({ n: events.length })}</Button></p>
{/if}

<style>
  li {
    position: relative;
    margin-inline-start: var(--s3);
    padding-block-end: var(--s3);
    padding-inline-start: var(--s5);
    border-inline-start: 1px solid var(--line);
  }
  li:last-child {
    border-color: transparent;
  }
  .comment {
    margin-inline-start: -2rem;
  }
  .marker {
    position: absolute;
    inset-inline-start: calc(-0.5rem - 0.5px);
    display: grid;
    place-items: center;
    width: 1rem;
    height: 1.375rem;
    background: var(--paper);
    color: var(--ink-soft);
  }
  .dot::before {
    content: '';
    border: 3px solid var(--edge);
    border-radius: 50%;
  }
  summary {
    line-height: 1.5rem;
  }
</style>
