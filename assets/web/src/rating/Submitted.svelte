<!-- One's own scorecard once it is in: the original, what was amended, and the way to the debrief. -->
<script lang="ts">
  import { onMount, type Snippet, tick, untrack } from 'svelte';
  import type { OwnCard } from '../api/hiring.ts';
  import { dateTime } from '../formats.ts';
  import { rating as s, roundsText } from '#messages';
  import { amendmentDraft } from '../interview/rating/amendmentDraft.ts';
  import Amend from './Amend.svelte';
  import type { Sheet } from './card.svelte.ts';
  import CardText from './CardText.svelte';

  interface Props {
    sheet: Sheet;
    card: OwnCard;
    interview: string;
    who: (competency: string) => string;
    // Whether it was submitted on this very page: then the reader is led here.
    fresh: boolean;
    quotes: Snippet<[competency: string]>;
  }
  let { sheet, card, interview, who, fresh, quotes }: Props = $props();
  const uid = $props.id();
  let heading = $state<HTMLElement>();
  // Only what was asked for, or what would be lost, opens the form.
  const draft = amendmentDraft(untrack(() => interview));
  let asked = $state(draft.read() !== null);
  let amending = $derived(asked || sheet.late !== null);

  onMount(() => {
    if (untrack(() => fresh)) heading?.focus();
  });
  async function close(): Promise<void> {
    draft.write(null);
    asked = false;
    await tick();
    heading?.focus();
  }
</script>

{#if amending}
  <Amend {sheet} {card} {draft} {who} {quotes} onclose={close} />
{:else}
  <section class="stack wide" aria-labelledby="in-{uid}">
    <div class="stack tight">
      <h2 id="in-{uid}" tabindex="-1" bind:this={heading}>{s.isIn}</h2>
      <p class="soft">{s.frozen({ when: dateTime(card.submitted_at) })}</p>
      {#if card.after_decision}<p class="soft">{roundsText.late}</p>{/if}
    </div>
    <div class="row">
      <a class="button primary" href="/debriefs/{interview}">{s.toDebrief}</a>
      <button class="button" type="button" onclick={() => (asked = true)}>{s.amend}</button>
    </div>
    {#if card.amendments.length > 0}<h3>{s.original}</h3>{/if}
    <CardText
      competencies={sheet.competencies}
      ratings={card.ratings}
      recommendation={card.recommendation}
      summary={card.summary}
      privateNote={card.private_note}
      {quotes}
    />
    {#each card.amendments as amendment, n (`${amendment.at} ${n}`)}
      <section class="stack" aria-labelledby="amendment-{n}-{uid}">
        <h3 id="amendment-{n}-{uid}">{s.amendedAt({ when: dateTime(amendment.at) })}</h3>
        <p>{amendment.reason}</p>
        <CardText
          competencies={sheet.competencies}
          ratings={amendment.ratings ?? []}
          recommendation={amendment.recommendation}
          summary={amendment.summary}
        />
      </section>
    {/each}
  </section>
{/if}

<style>
  h2:focus {
    outline: none;
  }
</style>
