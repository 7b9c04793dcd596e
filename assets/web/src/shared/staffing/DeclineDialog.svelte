<!-- Declines an interview. It asks first, because the email to the organiser cannot be undone. -->
<script lang="ts">
  import { staffing } from '../api/staffing.ts';
  import { staffingText } from '#messages';
  import Confirm from '../../ui/Confirm.svelte';
  import { toast } from '../../ui/toast.svelte.ts';

  interface Props {
    interviewId: string;
    // The candidate's.
    name: string;
    ondone?: () => unknown;
    onclose: () => void;
  }
  let { interviewId, name, ondone, onclose }: Props = $props();
  const s = staffingText.decline;

  async function run(): Promise<void> {
    await staffing.decline(interviewId, true);
    await ondone?.();
    toast.show(s.done);
  }
</script>

<Confirm title={s.title({ name })} text={s.about} action={s.action} {run} {onclose} />
