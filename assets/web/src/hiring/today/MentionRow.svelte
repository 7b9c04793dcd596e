<!-- A colleague's question about a candidate. Any reply ends the task. -->
<script lang="ts">
  import AtSign from '@lucide/svelte/icons/at-sign';
  import type { MentionTask } from '../../shared/api/today.ts';
  import { todayText as s } from '#messages';
  import TaskRow from './TaskRow.svelte';

  let { mention, primary }: { mention: MentionTask; primary: boolean } = $props();
  let href = $derived(`/positions/${mention.position_id}/review?candidate=${mention.person_id}`);
</script>

<TaskRow
  kind="mention"
  icon={AtSign}
  title={s.mention({ colleague: mention.asked_by, name: mention.display_name })}
  subject={mention.display_name}
  facts={[mention.title]}
  action={{ label: s.reply, href }}
  since={mention.at}
  {primary}
>
  {#if mention.text}<p><q dir="auto">{mention.text}</q></p>{/if}
</TaskRow>

<style>
  /* The whole comment is beside the CV. */
  p {
    display: -webkit-box;
    margin-block-start: var(--s1);
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
</style>
