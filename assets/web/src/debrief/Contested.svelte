<!-- Words that the candidate contests, with what the candidate says of them. -->
<script lang="ts">
  import type { Contest } from '../api/hiring.ts';
  import { dateTime } from '../formats.ts';
  import { debrief as s, t } from '#messages';

  let { contests }: { contests: readonly Contest[] } = $props();
</script>

<div class="contested">
  <p class="small"><strong>{s.behind.contests}</strong></p>
  <ul class="stack tight">
    {#each contests as contest (contest.id)}
      <li>
        <blockquote>{t.quoted({ text: contest.passage })}</blockquote>
        <p>{contest.text} <span class="small soft">{dateTime(contest.at)}</span></p>
      </li>
    {/each}
  </ul>
</div>

<style>
  .contested {
    display: flex;
    flex-direction: column;
    gap: var(--s2);
    padding: 0.75rem 1rem;
    border-inline-start: 3px dashed var(--warn);
    background: var(--warn-soft);
  }
  blockquote {
    overflow-wrap: anywhere;
  }
</style>
