<!-- Confirms the deletion of one practice, and carries it out. Mount it with `{#if}`. -->
<script lang="ts">
  import { forgetAbout } from '../../lib/storage.ts';
  import Confirm from '../../ui/Confirm.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { deletionApi } from '../api/deletion.ts';
  import { deletionText } from '#messages';
  import HandInEffects from './HandInEffects.svelte';

  interface Props {
    interviewId: string;
    title: string;
    ondeleted: () => void;
    onclose: () => void;
  }
  let { interviewId, title, ondeleted, onclose }: Props = $props();
  const s = deletionText.practice;

  async function run(): Promise<void> {
    await deletionApi.practice(interviewId);
    forgetAbout(interviewId);
    ondeleted();
    toast.show(s.done);
  }
</script>

<Confirm title={s.title} text={s.text({ title })} action={s.action} danger {run} {onclose}>
  <HandInEffects {interviewId} of="practice" />
  <p class="small soft">{deletionText.final}</p>
</Confirm>
