<!-- Whose scorecards are missing, with a reminder ready to be sent. -->
<script lang="ts">
  import { saying } from '../api/client.ts';
  import { hiring, type Position } from '../api/hiring.ts';
  import { pipeline } from '../shared/api/pipeline.ts';
  import { isMissing } from '../debrief/rows.ts';
  import CopyText from '../parts/CopyText.svelte';
  import Notice from '../parts/Notice.svelte';
  import { positions as s, t } from '#messages';
  import { standings } from './standing.ts';

  let { position }: { position: Position } = $props();
  // Each of their interviews costs a request.
  const CANDIDATES_MAX = 20;

  let more = $state(0);
  let lines = $state.raw<{ id: string; interview: string; text: string }[] | null>(null);
  let trouble = $state('');

  async function read(): Promise<void> {
    trouble = '';
    try {
      const query = { stage: 'awaiting_scorecards', sort: 'interview', limit: `${CANDIDATES_MAX}` };
      const { items, total } = await pipeline.page(position.id, query);
      more = total - items.length;
      const waiting = items.flatMap((person) =>
        standings(person, position.rounds).flatMap(({ interview, round, stand }) => {
          if (!interview || stand !== 'cards') return [];
          const title = round?.title ?? s.people.interview;
          return [{ id: interview.interview_id, name: person.display_name, round: title }];
        }),
      );
      const found = await Promise.all(
        waiting.map(async ({ id, name, round }) => {
          const cards = await hiring.cards(id);
          return cards.items.filter(isMissing).map((card) => ({
            id: `${id} ${card.person_id}`,
            interview: id,
            text: s.waiting.line({ rater: card.display_name, candidate: name, round }),
          }));
        }),
      );
      lines = found.flat();
    } catch (error) {
      trouble = saying(error);
    }
  }
  void read();

  let reminder = $derived(
    s.waiting.reminder({
      scorecards: (lines ?? [])
        .map((one) => `${one.text}\n${location.origin}/scorecards/${one.interview}`)
        .join('\n'),
    }),
  );
</script>

{#if trouble}
  <Notice kind="bad" text={trouble}>
    <button class="button" type="button" onclick={read}>{t.retry}</button>
  </Notice>
{:else if !lines}
  <p class="soft" role="status">{t.loading}</p>
{:else if lines.length === 0}
  <p>{s.waiting.none}</p>
{:else}
  <ul class="stack tight">
    {#each lines as line (line.id)}
      <li><a href="/debriefs/{line.interview}">{line.text}</a></li>
    {/each}
  </ul>
  {#if more > 0}<p class="small soft">{s.waiting.more({ n: more })}</p>{/if}
  <CopyText label={s.waiting.label} value={reminder} primary />
{/if}
