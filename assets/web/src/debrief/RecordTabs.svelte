<!-- An interview's notes, transcript, chat and code, one at a time. Empty parts are left out. -->
<script lang="ts">
  import type { Id } from '../api/types.ts';
  import { clock } from '../formats.ts';
  import type { Sheet } from '../rating/card.svelte.ts';
  import type { AnyNote } from '../rating/notes.ts';
  import Transcript from '../rating/Transcript.svelte';
  import { session } from '../session.svelte.ts';
  import { debrief } from '../strings/debrief.ts';
  import { recordText as s } from '../strings/record.ts';
  import Segmented from '../ui/Segmented.svelte';
  import InterviewCode from './InterviewCode.svelte';
  import { byQuestion } from './notes.ts';
  import PanelNotes from './PanelNotes.svelte';
  import { type InterviewRecord, type Named, nameIn } from './record.ts';

  type Part = keyof typeof s.parts;
  interface Props {
    record: InterviewRecord;
    // Names of people who may have left the interview since.
    people?: readonly Named[];
    // The scorecard beside it. Sent notes are then listed in the transcript, to be quoted.
    sheet?: Sheet;
    // Notes that only this device has.
    unsent?: readonly AnyNote[];
  }
  let { record, people = [], sheet, unsent = [] }: Props = $props();
  let { interview, kit, messages, hasCode } = $derived(record);
  const nameOf = (person: Id | null): string => nameIn([...interview.members, ...people], person);

  let running = $derived(interview.state === 'live');
  // Speech in a running interview is followed in its room, where everyone sees who is there.
  let lines = $derived(record.lines.filter(({ kind }) => !running || sheet || kind !== 'said'));
  let sent = $derived((record.notes ?? []).map((note) => ({ ...note, author: nameOf(note.by) })));
  // A draft scorecard shows the reader's own notes already.
  let entries = $derived(
    record.entries.filter(({ by }) => !sheet?.writable || by !== session.me?.id),
  );
  let noted = $derived(byQuestion(kit, interview.questions, entries, sheet ? [] : sent));
  let has = $derived({
    notes: noted.length > 0,
    transcript: true,
    chat: messages.length > 0,
    code: hasCode,
  });
  let parts = $derived((Object.keys(s.parts) as Part[]).filter((part) => has[part]));
  let chosen = $state<Part>();
  let shown = $derived.by((): Part => {
    if (chosen && has[chosen]) return chosen;
    return has.notes && !sheet && !running ? 'notes' : 'transcript';
  });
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
    <div class:only-print={shown !== 'notes'}>
      <section class="card stack" aria-label={s.parts.notes}>
        <h2>{s.parts.notes}</h2>
        <PanelNotes questions={noted} />
      </section>
    </div>
  {/if}
  <div class:only-print={shown !== 'transcript'}>
    <Transcript {lines} notes={sheet ? [...sent, ...unsent] : []} {nameOf} {...sheet && { sheet }}>
      {#if running && !sheet}<p class="small soft">{debrief.conversation.running}</p>
      {:else if !record.notes}<p class="small soft">{debrief.conversation.notesHidden}</p>{/if}
    </Transcript>
  </div>
  {#if has.chat}
    <div class:only-print={shown !== 'chat'}>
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
