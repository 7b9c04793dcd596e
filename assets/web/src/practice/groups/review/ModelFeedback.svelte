<!-- What the model told the member about an answer. It opens to show the key points. -->
<script lang="ts">
  import { panelText as s, reviewText, t, waitText } from '#messages';
  import Badge from '../../../ui/Badge.svelte';
  import Disclosure from '../../../ui/Disclosure.svelte';
  import type { Answer } from '../api.ts';

  let { answer }: { answer: Answer } = $props();
  let { band, next, praise, by_coach } = $derived(answer.feedback);
  let grade = $derived(band ? reviewText.bands[band] : '');
  let count = $derived(
    band && answer.points.length > 0
      ? s.points({ made: answer.confirmed, all: answer.points.length })
      : '',
  );
  const STATES: Record<string, string> = { confirmed: s.made, claimed: s.claimed };
</script>

<div class="small soft">
  {#if by_coach}
    {s.overruled({ band: grade })}
  {:else if answer.pending}
    {answer.delayed ? waitText.delayedShort : s.checking}
  {:else}
    <Disclosure
      title={s.saw({
        feedback: [grade, count, t.quoted({ text: next.text })].filter(Boolean).join(', '),
      })}
    >
      <ul class="stack tight">
        {#if praise}<li>{t.quoted({ text: praise.text })}</li>{/if}
        {#each answer.points as point, index (index)}
          <li>
            <Badge tone={point.status === 'confirmed' ? 'good' : 'neutral'}>
              {STATES[point.status] ?? (band ? s.notConfirmed : s.notMarked)}
            </Badge>
            {point.text}
          </li>
        {/each}
      </ul>
    </Disclosure>
    {#if answer.points_source === 'own'}<p>{s.ownPoints}</p>{/if}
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
