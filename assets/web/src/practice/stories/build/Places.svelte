<!-- The jobs and studies of the CV. One click on them says where a story happened. -->
<script lang="ts">
  import { api } from '../../../api/routes.ts';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import { buildText as s } from '#messages';
  import Choice from '../Choice.svelte';

  const SHOWN_MAX = 4;

  let { onchoose }: { onchoose: (place: string) => void } = $props();
  const uid = $props.id();
  // They only save typing, so a failure to load them needs no message.
  const places = new Resource(async () => {
    const { stages } = (await api.profile()).cv;
    const named = stages.flatMap(({ role, employer, uncertain }) =>
      role && employer && uncertain.length === 0 ? `${role.text}, ${employer.text}` : [],
    );
    return named.filter((place, at) => named.indexOf(place) === at).slice(0, SHOWN_MAX);
  });
</script>

{#if places.value?.length}
  <div class="stack tight" role="group" aria-labelledby={uid}>
    <p class="small soft" id={uid}>{s.places}</p>
    {#each places.value as place (place)}
      <Choice text={place} onclick={() => onchoose(place)} />
    {/each}
  </div>
{/if}
