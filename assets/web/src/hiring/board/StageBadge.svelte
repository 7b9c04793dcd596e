<!-- A candidate's stage. Amber means that the hiring team has to act. -->
<script lang="ts">
  import type { Stage } from '../../shared/api/pipeline.ts';
  import { pipelineText } from '#messages';

  let { stage }: { stage: Stage } = $props();
  const TONES: Partial<Record<Stage, string>> = {
    new: 'info',
    in_progress: 'good',
    passed: 'good',
    offer: 'good',
    hired: 'good',
    awaiting_scorecards: 'warn',
    awaiting_decision: 'warn',
    rejected: 'bad',
    no_show: 'bad',
  };
</script>

<span class={['badge', TONES[stage]]}>{pipelineText.stages[stage]}</span>
