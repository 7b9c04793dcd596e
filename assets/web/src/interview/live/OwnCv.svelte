<!-- Lets the candidate of an interview send their CV to the panel, also as a guest. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { candidates } from '../../shared/api/candidates.ts';
  import Disclosure from '../../ui/Disclosure.svelte';
  import { cvText, t } from '#messages';
  import CvUpload from '../../shared/cv/CvUpload.svelte';

  let { interview }: { interview: string } = $props();
  const s = cvText.own;
  let file = $state<string>();

  onMount(async () => {
    // If this fails the hint is missing, and an upload reports its own errors.
    const found = await candidates.interviewCvs(interview).catch(() => null);
    file ??= found?.items[0]?.cv?.file_name;
  });

  async function upload(chosen: File): Promise<void> {
    file = (await candidates.uploadOwnCv(interview, chosen)).items[0]?.cv?.file_name;
  }
</script>

<Disclosure heading title={s.title} hint={file ? s.shared({ file }) : t.optional}>
  <p class="soft">{s.about}</p>
  <CvUpload replaces={file !== undefined} {upload} />
</Disclosure>
