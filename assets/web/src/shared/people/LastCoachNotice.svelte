<!-- Names the groups that are about to lose their only coach, and says what follows. -->
<script lang="ts">
  import { lastCoachText as s } from '#messages';
  import Notice from '../../parts/Notice.svelte';

  let { groups }: { groups: readonly { name: string }[] } = $props();
  let names = $derived(groups.map(({ name }) => name));
</script>

<Notice kind="warn" text={s.warning({ groups: names, count: names.length })} />
