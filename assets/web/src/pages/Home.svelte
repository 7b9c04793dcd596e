<!-- The home page of interviewers, managers and admins: their tasks and interviews. -->
<script lang="ts">
  import Briefcase from '@lucide/svelte/icons/briefcase';
  import Interviews from '../parts/Interviews.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Tasks from '../parts/Tasks.svelte';
  import { queryParam } from '../router.svelte.ts';
  import { welcome } from '../strings/features.ts';
  import { visit } from '../strings/visit.ts';
  import Button from '../ui/Button.svelte';
  import EmptyState from '../ui/EmptyState.svelte';
  import { tasks } from '../visit/tasks.svelte.ts';

  // An interview that has a task is listed only there.
  let except = $derived(new Set(tasks.shown.map((task) => task.interview_id)));
  let isAfterSetup = $derived(queryParam('welcome') !== null && tasks.shown.length === 0);
</script>

<div class="stack wide">
  <PageHead title={visit.home.title} />
  {#if isAfterSetup}
    <EmptyState icon={Briefcase} title={welcome.title} text={welcome.hiringAbout}>
      <Button variant="primary" href="/positions?new">{welcome.createPosition}</Button>
      <Button href="/people">{welcome.people}</Button>
    </EmptyState>
  {:else}
    <Tasks />
  {/if}
  {#if tasks.known || tasks.trouble}<Interviews {except} />{/if}
</div>
