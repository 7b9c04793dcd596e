<!-- The model's feedback on an answer, as a coach may see it. It opens to show the key points. -->
<script lang="ts">
  import { panelText as s, reviewText, waitText } from '#messages';
  import { quoted } from '../../../lib/quoted.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Disclosure from '../../../ui/Disclosure.svelte';
  import type { Answer } from '../api.ts';
  import { resultOf, resultText } from '../../review/result.ts';
  import { isCheckedByModel } from '../../review/selfCheck.ts';

  let { answer }: { answer: Answer } = $props();
  let { band, next, praise, by_coach } = $derived(answer.feedback);
  let result = $derived(resultOf(answer));
  let count = $derived(result ? resultText(result) : '');
  const STATES: Record<string, string> = { confirmed: s.made, claimed: s.claimed };
</script>

<div class="small soft">
  {#if by_coach && band}
    {s.overruled({ band: reviewText.bands[band] })}
  {:else if answer.pending}
    {answer.delayed ? waitText.delayedShort : s.checking}
  {:else}
    <Disclosure
      title={s.automatic({
        feedback: [count, quoted(next.text)].filter(Boolean).join(', '),
      })}
    >
      <ul class="stack tight">
        {#if praise}<li>{quoted(praise.text)}</li>{/if}
        {#each answer.points as point, index (index)}
          <li>
            <Badge tone={point.status === 'confirmed' ? 'good' : 'neutral'}>
              {STATES[point.status] ?? (isCheckedByModel(answer) ? s.notConfirmed : s.notMarked)}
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
