<!-- One of a candidate's interviews, with the scorecards and decisions that the viewer may see. -->
<script lang="ts">
  import type { Candidate } from '../api/candidates.ts';
  import { dateTime } from '../formats.ts';
  import { decides } from '../roles.ts';
  import { isOverdue, mayBeHeld } from '../schedule/held.ts';
  import MarkHeld from '../schedule/MarkHeld.svelte';
  import { session } from '../session.svelte.ts';
  import { candidateText } from '../strings/candidates.ts';
  import { debrief } from '../strings/debrief.ts';
  import { heldText } from '../strings/held.ts';
  import { t } from '../strings.ts';
  import Button from '../ui/Button.svelte';

  interface Props {
    interview: Candidate['interviews'][number];
    onheld: () => void;
  }
  let { interview, onheld }: Props = $props();
  let marking = $state(false);
  const s = candidateText.interviews;
  const TONES = { strong_no: 'bad', no: 'bad', yes: 'good', strong_yes: 'good' };

  let { interview_id: id, title, position, starts_at, scorecards, decisions } = $derived(interview);
  let stage = $derived(interview.state);
  let overdue = $derived(isOverdue(stage, starts_at, Date.now()));
  let own = $derived(scorecards.find((card) => card.person_id === session.me?.id));
  let isBlind = $derived(!interview.open && scorecards.some((card) => card.state === 'submitted'));
  let mayMark = $derived(
    mayBeHeld(stage, starts_at, Date.now()) && (own !== undefined || decides(session.me?.role)),
  );
  let next = $derived.by(() => {
    if (stage === 'cancelled') return null;
    const owes = own?.state === 'empty' || own?.state === 'draft';
    if (stage !== 'finished' && !(overdue && owes)) return { label: s.room, href: `/rooms/${id}` };
    return owes && !interview.open
      ? { label: s.rate, href: `/scorecards/${id}` }
      : { label: s.debrief, href: `/debriefs/${id}` };
  });
</script>

<li class="stack tight entry">
  <div class="row apart">
    <div>
      <h3>
        {title}
        <span class="badge" class:warn={overdue}>
          {overdue ? heldText.overdue : t.states[stage]}
        </span>
      </h3>
      <p class="small soft">
        {[position, starts_at && dateTime(starts_at)].filter(Boolean).join(' · ')}
      </p>
    </div>
    <div class="row">
      {#if mayMark}
        <Button aria-label={heldText.markNamed(title)} onclick={() => (marking = true)}>
          {heldText.mark}
        </Button>
      {/if}
      {#if next}
        <a class="button" href={next.href} aria-label={s.named(next.label, title)}>{next.label}</a>
      {/if}
    </div>
  </div>
  <ul class="stack tight">
    {#each scorecards as card (card.person_id)}
      {@const content = card.content}
      <li>
        <strong>{card.display_name}</strong>
        {#if content?.recommendation}
          <span class="badge {TONES[content.recommendation]}">
            {debrief.recommendations.names[content.recommendation]}
          </span>
        {:else if stage === 'finished' || card.state === 'submitted' || card.state === 'declined'}
          <span class="small soft">{s.cards[card.state]}</span>
        {:else}
          <span class="small soft">{s.interviewer}</span>
        {/if}
        {#if content?.amended}<span class="badge">{s.amended}</span>{/if}
        {#if content}
          <p class="written" dir="auto">{content.summary}</p>
          <p class="small soft">
            {content.ratings.map((one) => s.rating(one.competency, one.rating)).join(' · ')}
          </p>
        {/if}
      </li>
    {/each}
    {#each [...decisions].reverse() as { outcome, reason, display_name, at }, n (n)}
      <li class:soft={n > 0}>
        <strong>{n > 0 ? s.earlier : s.decision}: {debrief.decision.outcomes[outcome]}</strong>
        <p class="written" dir="auto">{reason}</p>
        <p class="small soft">{display_name}, {dateTime(at)}</p>
      </li>
    {/each}
  </ul>
  {#if isBlind}<p class="small soft">{s.blind}</p>{/if}
  {#if marking}<MarkHeld interview={id} {onheld} onclose={() => (marking = false)} />{/if}
</li>
