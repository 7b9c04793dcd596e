<!-- An interview's notes, transcript, chat and code, one at a time. Empty parts are left out. -->
<script lang="ts">
  import type { Id } from '../../api/types.ts';
  import { clock } from '../../formats.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import Transcript from '../../rating/Transcript.svelte';
  import { queryParam, router } from '../../router.svelte.ts';
  import { debrief, recordText as s, consentRecordText } from '#messages';
  import Segmented from '../../ui/Segmented.svelte';
  import InterviewCode from './InterviewCode.svelte';
  import { byQuestion } from './notes.ts';
  import PanelNotes from './PanelNotes.svelte';
  import { type InterviewRecord, type Named, nameIn } from './record.ts';
  import Disclosure from '../../ui/Disclosure.svelte';
  import ConsentRecords from './ConsentRecords.svelte';

  type Part = keyof typeof s.parts;
  interface Props {
    record: InterviewRecord;
    // Names of people who may have left the interview since.
    people?: readonly Named[];
  }
  let { record, people = [] }: Props = $props();
  let { interview, kit, messages, hasCode } = $derived(record);
  const nameOf = (person: Id | null): string => nameIn([...interview.members, ...people], person);

  let running = $derived(interview.state === 'live');
  // Speech in a running interview is followed in its room, where everyone sees who is there.
  let lines = $derived(record.lines.filter(({ kind }) => !running || kind !== 'said'));
  // The reader has the chat too.
  let hasReader = $derived(!running && lines.length > 0);
  let sent = $derived((record.notes ?? []).map((note) => ({ ...note, author: nameOf(note.by) })));
  let noted = $derived(byQuestion(kit, interview.questions, record.entries, sent));
  let has = $derived({
    notes: noted.length > 0,
    transcript: true,
    chat: messages.length > 0,
    code: hasCode,
  });
  let parts = $derived((Object.keys(s.parts) as Part[]).filter((part) => has[part]));
  // Each link to the transcript or the code opens it, whichever part was chosen before.
  let linksCode = $derived(queryParam('tab') === 'code');
  let linkedVisit = $derived(
    queryParam('at') || queryParam('tab') === 'transcript' || linksCode ? router.visit : null,
  );
  let linked = $derived.by((): Part => {
    if (linksCode) return 'code';
    return lines.length === 0 && has.chat ? 'chat' : 'transcript';
  });
  let chosen = $derived(linkedVisit === null ? null : linked);
  let shown = $derived.by((): Part => {
    if (chosen && has[chosen]) return chosen;
    return has.notes && !running ? 'notes' : 'transcript';
  });

  function scrollToLinked(reader: HTMLElement): void {
    if (linkedVisit !== null) reader.scrollIntoView({ block: 'center' });
  }
</script>

<div class="stack tight">
  {#if parts.length > 1}
    <div class="tabs no-print">
      <Segmented
        label={s.title}
        options={parts.map((value) => ({ value, label: s.parts[value] }))}
        bind:value={() => shown, (part) => (chosen = part)}
      />
    </div>
  {/if}
  {#if has.notes}
    <div class={{ 'only-print': shown !== 'notes' }}>
      <section class="card stack" aria-label={s.parts.notes}>
        <h2>{s.parts.notes}</h2>
        <PanelNotes questions={noted} />
      </section>
    </div>
  {/if}
  <div class={{ 'only-print': shown !== 'transcript' }}>
    {#if !hasReader}
      <Transcript {lines} notes={[]} {nameOf}>
        {#if running}<p class="small soft">{debrief.conversation.running}</p>{/if}
      </Transcript>
    {:else}
      <Lazy load={() => import('../reader/Reader.svelte')}>
        {#snippet children(Reader)}
          <section aria-label={s.parts.transcript} {@attach scrollToLinked}>
            <Reader {record} {nameOf} />
          </section>
        {/snippet}
      </Lazy>
    {/if}
    <div class="small no-print">
      <Disclosure title={consentRecordText.title}>
        <ConsentRecords id={interview.id} {nameOf} />
      </Disclosure>
    </div>
  </div>
  {#if has.chat && (shown === 'chat' || !hasReader)}
    <div class={{ 'only-print': shown !== 'chat', 'no-print': hasReader }}>
      <section class="card stack" aria-label={s.parts.chat}>
        <h2>{s.parts.chat}</h2>
        <ol class="stack tight">
          {#each messages as { seq, at, by, text } (seq)}
            <li>
              <span class="eyebrow"><bdi>{nameOf(by)}</bdi> · {clock(at)}</span>
              <p dir="auto">{text}</p>
            </li>
          {/each}
        </ol>
      </section>
    </div>
  {/if}
  {#if shown === 'code'}<InterviewCode {interview} {nameOf} />{/if}
  {#if !running && !record.notes}<p class="small soft">{debrief.conversation.notesHidden}</p>{/if}
</div>

<style>
  .tabs {
    max-width: 26rem;
  }
  li p {
    max-width: none;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
