<!-- Chooses the application whose details and CV the candidate page shows. -->
<script lang="ts">
  import type { Candidate } from '../api/candidates.ts';
  import Field from '../parts/Field.svelte';
  import { candidateText } from '../strings/candidates.ts';

  interface Props {
    candidate: Candidate;
    onpick: (position: string) => void;
  }
  let { candidate, onpick }: Props = $props();
  const s = candidateText.positions;
</script>

<div class="picker">
  <Field name="position_id" label={s.shown} about={s.shownAbout}>
    {#snippet children(wiring)}
      <select
        {...wiring}
        class="input"
        value={candidate.position_id}
        onchange={(event) => onpick(event.currentTarget.value)}
      >
        {#each candidate.applications as { position_id, title } (position_id)}
          <option value={position_id}>{title}</option>
        {/each}
      </select>
    {/snippet}
  </Field>
</div>

<style>
  .picker {
    max-inline-size: 21rem;
  }
</style>
