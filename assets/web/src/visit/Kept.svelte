<!-- For the candidate, when it is over: thanks, their own words as they were kept, and a way to say that
     something in them is wrong. Never a score. -->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { saying } from '../api/client.ts';
  import type { Contest, Guide, KeptWords } from '../api/hiring.ts';
  import { visitApi } from '../interview/api/visit.ts';
  import { date } from '../formats.ts';
  import { joinLines } from '../lib/wordSpacing.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import Notice from '../parts/Notice.svelte';
  import { session } from '../session.svelte.ts';
  import { t, visit } from '#messages';
  import ContestForm from './ContestForm.svelte';
  import { byQuestion, inPieces, type KeptLine } from './kept.ts';

  let { id, cancelled, children }: { id: string; cancelled: boolean; children: Snippet } = $props();
  const s = visit.after;
  // So many characters tell one line from the next, for those who hear the page.
  const NAME_MAX = 40;

  let kept = $state.raw<KeptWords | null>(null);
  let guide = $state.raw<Guide | null>(null);
  let trouble = $state('');
  let wrong = $state.raw<readonly KeptLine[] | null>(null);
  let selected = $state('');
  let until = $derived.by(() => {
    if (guide === null) return s.untilUnknown;
    if (guide.kept_as_hire) return s.asHire;
    if (guide.kept_until) return `${s.until({ day: date(guide.kept_until) })} ${s.postponed}`;
    return guide.kept_days ? `${s.afterEnd({ days: guide.kept_days })} ${s.postponed}` : s.noDate;
  });

  onMount(() => {
    void read();
    announce(cancelled ? s.cancelled : s.over);
  });

  async function read(): Promise<void> {
    trouble = '';
    try {
      // The words matter more than the day on which they go.
      [kept, guide] = await Promise.all([
        visitApi.kept(id),
        visitApi.guide(id).catch(() => null),
      ]);
    } catch (error) {
      trouble = saying(error);
    }
  }
  // Pressing a button may end a selection, so that it is taken as the press begins.
  function hold(): void {
    selected = getSelection()?.toString() ?? '';
  }
  function begin(event: MouseEvent, lines: readonly KeptLine[]): void {
    // From the keyboard no press came before.
    if (event.detail === 0) hold();
    wrong = lines;
  }
  function sent(contest: Contest): void {
    if (kept) kept = { ...kept, contests: [...kept.contests, contest] };
    wrong = null;
    announce(s.sent);
  }
  let thanks = $derived(
    session.me?.display_name ? s.thanksNamed({ name: session.me.display_name }) : s.thanks,
  );
  function start(text: string): string {
    return text.length > NAME_MAX ? `${text.slice(0, NAME_MAX)}…` : text;
  }
</script>

<section class="stack tight" aria-labelledby="thanks">
  <h2 id="thanks">{cancelled ? s.cancelled : thanks}</h2>
  <p>{cancelled ? s.cancelledAbout : s.thanksAbout}</p>
</section>
{@render children()}

<section class="part stack" aria-labelledby="kept">
  <h2 id="kept">{s.title}</h2>
  {#if trouble}
    <Notice kind="bad" text={trouble}>
      <button class="button" type="button" onclick={read}>{t.retry}</button>
    </Notice>
  {:else if !kept}
    <p class="soft" role="status">{t.loading}</p>
  {:else if kept.items.length === 0}
    <p>{s.none} {s.notes}</p>
  {:else}
    <p class="soft">{until} {s.notes}</p>
    {#each byQuestion(kept.items) as asked}
      <div class="stack tight">
        <h3>{asked.question ?? s.between}</h3>
        {#each inPieces(asked.lines) as lines}
          {const text = $derived(joinLines(lines.map((line) => line.text)))}
          {const seqs = $derived(lines.map((line) => line.seq))}
          <div class="line">
            {#if lines[0]?.speaker_uncertain}<p class="small soft">{s.uncertain}</p>{/if}
            <p class="words">{text}</p>
            {#each kept.contests.filter(({ seq }) => seqs.includes(seq)) as contest (contest.id)}
              <div class="said small" data-contest>
                <p>
                  {s.said({ day: date(contest.at) })}
                  {#if contest.passage !== text}{t.quoted({ text: contest.passage })}{/if}
                </p>
                <p class="words">{contest.text}</p>
              </div>
            {/each}
            <button
              class="button"
              type="button"
              aria-label={s.wrongIn({ words: start(text) })}
              onpointerdown={hold}
              onclick={(event) => begin(event, lines)}>{s.wrong}</button
            >
          </div>
        {/each}
      </div>
    {/each}
  {/if}
</section>

<section class="part stack tight" aria-labelledby="erase">
  <h2 id="erase">{s.eraseTitle}</h2>
  <p>{s.erase}</p>
  {#if session.me && !session.me.interview}
    <p>{s.eraseOwn} <a href="/data">{t.nav.data}</a></p>
  {/if}
</section>

<ContestForm {id} lines={wrong} {selected} onsent={sent} onclose={() => (wrong = null)} />

<style>
  #thanks {
    font-size: 1.75rem;
    overflow-wrap: anywhere;
  }
  .part {
    padding-block-start: var(--s6);
    border-block-start: 1px solid var(--line);
  }
  .line {
    padding-inline-start: var(--s4);
    border-inline-start: 3px solid var(--accent);
  }
  .line .button {
    margin-block-start: var(--s2);
  }
  .words {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  .said {
    margin-block: var(--s2);
    padding: 0.75rem 1rem;
    border-radius: var(--round);
    background: var(--warn-soft);
  }
</style>
