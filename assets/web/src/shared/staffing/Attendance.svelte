<!-- Lets an interviewer decline on the page that their invitation links to. -->
<script lang="ts">
  import { staffing } from '../api/staffing.ts';
  import { staffingText } from '#messages';
  import Button from '../../ui/Button.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import { attendAgain } from './attendance.ts';
  import DeclineDialog from './DeclineDialog.svelte';

  let { interviewId, name }: { interviewId: string; name: string } = $props();
  const s = staffingText.decline;
  const attendance = new Resource(() => staffing.attendance(interviewId));
  const ondone = (): Promise<void> => attendance.load();
  let isAsking = $state(false);
  let declined = $derived(attendance.value?.declined);
</script>

<div class="row">
  {#if declined}<p>{s.notice}</p>{/if}
  <Button onclick={() => (declined ? attendAgain(interviewId, ondone) : (isAsking = true))}>
    {declined ? s.undo : s.action}
  </Button>
</div>
{#if isAsking}<DeclineDialog
    {interviewId}
    {name}
    {ondone}
    onclose={() => (isAsking = false)}
  />{/if}
