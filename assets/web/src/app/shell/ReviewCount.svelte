<!-- The number of hand-ins that wait for a coach, as a badge in the navigation. -->
<script lang="ts">
  import { reviewCountText as s } from '#messages';
  import { http } from '../../lib/api/http.ts';
  import { keepFresh } from '../../practice/groups/refresh.ts';
  import { waiting } from '../../practice/groups/waiting.svelte.ts';
  import { onChange } from '../../practice/questions/onChange.svelte.ts';
  import { Resource } from '../../ui/resource.svelte.ts';

  const REFRESH_MS = 60_000;
  const reviews = new Resource(() => http.get('/me/reviews'));
  let count = $derived((reviews.value?.to_review ?? 0) + (reviews.value?.check_list ? 1 : 0));

  keepFresh(() => reviews.load(), REFRESH_MS);
  onChange(
    () => waiting.revision,
    () => void reviews.load(),
  );
</script>

{#if count > 0}
  <span class="badge info">{count}<span class="hidden-text">&nbsp;{s.toReview}</span></span>
{/if}
