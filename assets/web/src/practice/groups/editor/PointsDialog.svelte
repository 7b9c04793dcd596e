<!-- Chooses one question's key points. They are saved with the assignment. -->
<script lang="ts">
  import { Resource } from '../../../ui/resource.svelte.ts';
  import type { KeyPoints } from '../../review/keyPoints.ts';
  import KeyPointsForm from '../../review/KeyPointsForm.svelte';
  import { editorApi } from './api.ts';
  import type { PointsRow } from './fields.ts';

  let { groupId, row, onclose }: { groupId: string; row: PointsRow; onclose: () => void } =
    $props();
  const offer = new Resource(() => editorApi.keyPointChoices(groupId, row.text));

  function save(points: KeyPoints): boolean {
    // Unchanged points may be ones that a request cannot name, such as those for a job ad.
    if (points !== row.points) row.set(points);
    return true;
  }
</script>

<KeyPointsForm
  name="{groupId}.{row.text}"
  {offer}
  earlier={row.points}
  written={row.points.points}
  {save}
  {onclose}
>
  <p>{row.text}</p>
</KeyPointsForm>
