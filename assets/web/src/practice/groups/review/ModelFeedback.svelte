<!-- What the model told the member about an answer. It opens to show the key points. -->
<script lang="ts">
  import { reviewText } from '../../strings/review.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Disclosure from '../../../ui/Disclosure.svelte';
  import type { Answer } from '../api.ts';
  import { panelText as s } from '../strings/panel.ts';

  let { answer }: { answer: Answer } = $props();
  let { band, next, praise, by_coach } = $derived(answer.feedback);
  let grade = $derived(band ? reviewText.bands[band] : '');
  let count = $derived(
    band && answer.points.length > 0 ? s.points(answer.confirmed, answer.points.length) : '',
  );
  const STATES: Record<string, string> = { confirmed: s.made, claimed: s.claimed };
</script>

<div class="small soft">
  {#if by_coach}
    {s.overruled(grade)}
  {:else if answer.pending}
    {s.checking}
  {:else}
    <Disclosure title={s.saw([grade, count, s.quoted(next.text)].filter(Boolean))}>
      <ul class="stack tight">
        {#if praise}<li>{s.quoted(praise.text)}</li>{/if}
        {#each answer.points as point, index (index)}
          <li>
            <Badge tone={point.status === 'confirmed' ? 'good' : 'neutral'}>
              {STATES[point.status] ?? (band ? s.notConfirmed : s.notChecked)}
            </Badge>
            {point.text}
          </li>
        {/each}
      </ul>
    </Disclosure>
  {/if}
</div>

<style>
  .small :global(details) {
    border: 0;
  }
  div :global(details > summary) {
    font-size: inherit;
    font-weight: 400;
  }
</style>
