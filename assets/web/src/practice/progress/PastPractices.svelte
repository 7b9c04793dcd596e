<!-- All practices, a page at a time. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { saying } from '../../api/client.ts';
  import Notice from '../../parts/Notice.svelte';
  import { progressText as s, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import { type PracticeHistory, startApi } from '../api/start.ts';
  import PracticeTable from '../start/PracticeTable.svelte';
  import { inSeries } from '../start/series.ts';

  let { firstPage, ondeleted }: { firstPage: PracticeHistory; ondeleted: () => void } = $props();
  const STEP = 10;
  // A reload of the first page must not drop the later ones.
  let practices = $state.raw(untrack(() => firstPage.items));
  let cursor = $state(untrack(() => firstPage.next));
  let count = $state(STEP);
  let busy = $state(false);
  let problem = $state('');
  let series = $derived(inSeries(practices));

  async function showMore(): Promise<void> {
    [busy, problem] = [true, ''];
    try {
      if (cursor && series.length < count + STEP) {
        const page = await startApi.history(STEP, cursor);
        practices = [...practices, ...page.items];
        cursor = page.next;
      }
      count += STEP;
    } catch (error) {
      problem = saying(error);
    }
    busy = false;
  }

  function deleted(id: string): void {
    practices = practices.filter((one) => one.id !== id);
    ondeleted();
  }
</script>

<section class="stack tight" aria-labelledby="practices">
  <h2 id="practices">{s.practices}</h2>
  <PracticeTable
    label={s.practices}
    practices={series.slice(0, count).flat()}
    ondeleted={deleted}
  />
  {#if problem}<Notice kind="bad" text={problem} />{/if}
  {#if cursor || series.length > count}
    <div><Button {busy} onclick={showMore}>{t.more}</Button></div>
  {/if}
</section>
