<!-- The dialog that sets, changes or removes a job's interview date. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { saying } from '../../api/client.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import FormDialog from '../../ui/FormDialog.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { type JobAd, jobAds } from '../api/jobAds.ts';
  import { dailyText as s, questionsText } from '#messages';
  import { hasPassed } from './days.ts';

  interface Props {
    job: Pick<JobAd, 'id' | 'interview_date'>;
    onsaved: (ad: JobAd) => void;
    onclose: () => void;
  }
  let { job, onsaved, onclose }: Props = $props();
  const form = new Form();
  let day = $state(untrack(() => job.interview_date ?? ''));

  function check(): string | undefined {
    if (!day) return s.dateNeeded;
    return hasPassed(day) ? s.datePassed : undefined;
  }

  async function save(date: string | null): Promise<void> {
    onsaved(await jobAds.setDate(job.id, date));
    onclose();
  }

  function remove(): void {
    save(null).catch((error) => (form.problem = { text: saying(error) }));
  }
</script>

<FormDialog
  title={job.interview_date ? s.changeDate : s.addDate}
  action={questionsText.save}
  {form}
  checks={{ interview_date: check() }}
  run={() => save(day)}
  {onclose}
>
  <TextField
    name="interview_date"
    type="date"
    label={s.date}
    error={form.errors.interview_date}
    bind:value={day}
  />
  {#snippet secondary()}
    {#if job.interview_date}<Button variant="quiet" onclick={remove}>{s.removeDate}</Button>{/if}
  {/snippet}
</FormDialog>
