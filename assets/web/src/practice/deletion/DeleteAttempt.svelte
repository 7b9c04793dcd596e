<!-- Confirms the deletion of one attempt, and carries it out. Mount it with `{#if}`. -->
<script lang="ts">
  import Confirm from '../../ui/Confirm.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { deletionApi } from '../api/deletion.ts';
  import { deletionText } from '#messages';
  import HandInEffects from './HandInEffects.svelte';

  interface Props {
    interviewId: string;
    answerId: string;
    question: string;
    ondeleted: () => void;
    onclose: () => void;
  }
  let { interviewId, answerId, question, ondeleted, onclose }: Props = $props();
  const s = deletionText.attempt;

  async function run(): Promise<void> {
    await deletionApi.attempt(interviewId, answerId);
    ondeleted();
    toast.show(s.done);
  }
</script>

<Confirm title={s.title} text={s.text({ question })} action={s.action} danger {run} {onclose}>
  <HandInEffects {interviewId} of="attempt" />
  <p class="small soft">{s.effects}</p>
  <p class="small soft">{deletionText.final}</p>
</Confirm>
