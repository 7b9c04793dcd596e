<!-- The candidate's CV for the panel. It loads its own data and has no heading or card. -->
<script lang="ts">
  import { candidates, type InterviewCv } from '../../shared/api/candidates.ts';
  import { saying } from '../../api/client.ts';
  import Notice from '../../parts/Notice.svelte';
  import { cvText as s, t } from '#messages';
  import CvText from '../../shared/cv/CvText.svelte';

  let { interview }: { interview: string } = $props();
  let people = $state.raw<InterviewCv[] | null>(null);
  let problem = $state('');

  async function load(id: string): Promise<void> {
    try {
      people = (await candidates.interviewCvs(id)).items;
      problem = '';
    } catch (error) {
      problem = saying(error);
    }
  }
  $effect(() => void load(interview));
</script>

<div class="stack tight">
  {#if problem}<Notice kind="bad" text={problem} />{/if}
  {#if people}
    {#each people as { person_id, display_name, cv } (person_id)}
      {#if people.length > 1}<p><strong>{display_name}</strong></p>{/if}
      {#if cv}
        <CvText url={candidates.interviewCvUrl(person_id, interview)} name={display_name} {cv} />
      {:else}
        <p class="soft">{s.none}</p>
      {/if}
    {:else}
      <p class="soft">{s.none}</p>
    {/each}
  {:else if !problem}
    <p class="soft" role="status">{t.loading}</p>
  {/if}
  <!-- The candidate may upload one while the room is open. -->
  {#if problem || people?.some(({ cv }) => !cv)}
    <p><button class="button" type="button" onclick={() => load(interview)}>{s.refresh}</button></p>
  {/if}
</div>
