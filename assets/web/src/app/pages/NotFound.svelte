<!-- The page for an unknown address. -->
<script lang="ts">
  import Door from '../../parts/Door.svelte';
  import { t } from '#messages';
  import Button from '../../ui/Button.svelte';
</script>

<Door title={t.missing.title} about={t.missing.about}>
  <div><Button variant="primary" href="/">{t.missing.home}</Button></div>
</Door>
