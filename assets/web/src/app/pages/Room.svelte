<!-- An interview's page. It starts afresh when a finished interview is reopened. -->
<script lang="ts">
  import Room from '../../pages/Room.svelte';

  let { id }: { id: string } = $props();
  let visit = $state(0);
</script>

{#key visit}<Room {id} onreopened={() => (visit += 1)} />{/key}
