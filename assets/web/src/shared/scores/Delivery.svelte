<!-- Pace, pauses and other plain counts of a report. -->
<script lang="ts">
  import type { Report } from '../../api/types.ts';
  import { percent, whole } from '../../formats.ts';
  import { reportText, t } from '#messages';

  let { report }: { report: Report } = $props();

  let facts = $derived([
    [
      t.signals.words_per_minute,
      fact('words_per_minute', (v) => reportText.report.wpm({ n: whole(v) })),
    ],
    [t.signals.pause_share, fact('pause_share', percent)],
    [t.signals.filler_rate, fact('filler_rate', (v) => reportText.report.per100({ n: whole(v) }))],
    [t.signals.length_words, fact('length_words', (v) => t.room.words({ n: Math.round(v) }))],
  ]);

  function fact(name: string, shown: (value: number) => string): string {
    const value = report.delivery[name];
    return value == null ? reportText.report.notMeasured : shown(value);
  }
</script>

<section class="stack keep" aria-labelledby="delivery">
  <div class="stack tight">
    <h2 id="delivery">{reportText.report.delivery}</h2>
    <p class="small soft">{reportText.report.deliveryAbout}</p>
  </div>
  <dl class="facts">
    {#each facts as [name, value] (name)}
      <div>
        <dt class="eyebrow">{name}</dt>
        <dd class="number">{value}</dd>
      </div>
    {/each}
  </dl>
</section>

<style>
  .facts {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 10rem), 1fr));
    gap: var(--s4);
  }
</style>
