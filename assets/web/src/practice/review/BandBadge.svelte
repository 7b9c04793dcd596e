<!-- The grade of an answer, in words. -->
<script lang="ts">
  import type { Band } from '../api/review.ts';
  import { reviewText as s } from '#messages';
  import { BAND_TONES } from './bands.ts';

  let { band }: { band: Band } = $props();
</script>

<span class="badge {BAND_TONES[band]}" data-band={band}>{s.bands[band]}</span>
