<!-- The drop zone for a CV, with its progress and errors. -->
<script lang="ts">
  import { ApiError, isHeld, saying } from '../../api/client.ts';
  import { CV_TYPES, withinLimit } from './cvFile.ts';
  import Notice from '../../parts/Notice.svelte';
  import { cvText as s } from '#messages';
  import DropZone from '../../ui/DropZone.svelte';

  interface Props {
    replaces: boolean;
    upload: (file: File) => Promise<void>;
  }
  let { replaces, upload }: Props = $props();
  const BYTES_MAX = 5 * 1024 * 1024;

  let busy = $state(false);
  let status = $state('');
  let problem = $state('');

  async function send(file: File): Promise<void> {
    [busy, status, problem] = [true, s.uploading({ file: file.name }), ''];
    try {
      const fitted = await withinLimit(file);
      if (fitted.size > BYTES_MAX) throw new Error(s.tooLarge);
      await upload(fitted);
      status = s.done({ file: file.name });
    } catch (error) {
      [status, problem] = ['', explain(error)];
    } finally {
      busy = false;
    }
  }

  function explain(error: unknown): string {
    const code = error instanceof ApiError ? error.code : '';
    if (code === 'input.unsupported_type') return s.unsupported;
    if (code === 'access.denied') return s.locked;
    return isHeld(error) ? s.held : saying(error);
  }
</script>

<div>
  <DropZone
    label={replaces ? s.replace : s.upload}
    about={s.formats}
    accept={CV_TYPES}
    {busy}
    onfile={send}
  />
  {#if busy}<progress aria-label={status}></progress>{/if}
  <p class="small" role="status">{status}</p>
  {#if problem}<Notice kind="bad" text={problem} />{/if}
</div>
