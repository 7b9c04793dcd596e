<!-- The key points that a new assignment's questions bring, or those chosen in their place. -->
<script lang="ts">
  import { assignmentEditorText as s } from '#messages';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import { editorApi } from './api.ts';
  import { chosenPoints, type Fields, type PointsRow } from './fields.ts';
  import PointsList from './PointsList.svelte';

  interface Props {
    groupId: string;
    questions: string[];
    ad: string;
    choices: Fields['choices'];
    onchoose: (row: PointsRow) => void;
  }
  let { groupId, questions, ad, choices = $bindable(), onchoose }: Props = $props();

  const brought = new Resource(() => editorApi.preview(groupId, { questions, ad: ad || null }));
  let chosen = $derived(chosenPoints(choices, questions));
  let rows = $derived(
    (brought.value?.items ?? []).map(({ text, key_points }, at): PointsRow => ({
      text,
      points: chosen[at] ?? key_points,
      set(points) {
        const others = choices.filter((one) => one.text !== text);
        choices = [{ text, among: questions, points }, ...others];
      },
    })),
  );
</script>

<Loaded resource={brought}><PointsList {rows} about={s.pointsAbout} {onchoose} /></Loaded>
