<!-- Each question with its key points. -->
<script lang="ts">
  import { assignmentEditorText as s } from '#messages';
  import Button from '../../../ui/Button.svelte';
  import type { PointsRow } from './fields.ts';

  interface Props {
    rows: PointsRow[];
    about: string;
    onchoose: (row: PointsRow) => void;
  }
  let { rows, about, onchoose }: Props = $props();
</script>

<p class="small soft">{about}</p>
{#each rows as row, at (at)}
  <div class="question">
    <h3>{row.text}</h3>
    <Button aria-label={s.changePoints({ number: at + 1 })} onclick={() => onchoose(row)}>
      {s.change}
    </Button>
    <ul class="bullets soft">
      {#each row.points.points as point, index (index)}<li>{point}</li>{:else}<li>
          {s.byReference}
        </li>{/each}
    </ul>
  </div>
{/each}

<style>
  .question {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--s1) var(--s3);
  }
  h3 {
    font-size: inherit;
    font-weight: 560;
    overflow-wrap: anywhere;
  }
  ul {
    grid-column: 1 / -1;
    overflow-wrap: anywhere;
  }
</style>
