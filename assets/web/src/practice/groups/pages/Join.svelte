<!-- A group's join link, or with `?confirm` the emailed link that confirms a member's address. -->
<script lang="ts">
  import { queryParam } from '../../../router.svelte.ts';
  import { session } from '../../../session.svelte.ts';
  import { t } from '#messages';
  import ConfirmAddress from '../joining/ConfirmAddress.svelte';
  import JoinGroup from '../joining/JoinGroup.svelte';
</script>

{#if !session.known}
  <p class="soft" role="status">{t.loading}</p>
{:else if queryParam('confirm') === null}
  <JoinGroup />
{:else}
  <ConfirmAddress />
{/if}
