<!-- An existing interview's spoken language, which is saved as soon as it is chosen. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { sayingFailed } from '../../api/client.ts';
  import { transcriptionApi, type TranscriptionSetup } from '../api/transcription.ts';
  import type { Id } from '../../api/types.ts';
  import { transcriptionText as s } from '#messages';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import LanguageSelect from './LanguageSelect.svelte';
  import { spokenLanguageName } from './languageName.ts';
  import { isStale, saveUnchanged } from '../../lib/api/versions.ts';

  let { interview, onsaved }: { interview: Id; onsaved?: () => void } = $props();
  const id = untrack(() => interview);
  const setup = new Resource(() => transcriptionApi.show(id));
  // The choice while it is being saved.
  let pending = $state<string | null>(null);
  let about = $state('');
  let error = $state<string>();

  async function store(code: string): Promise<TranscriptionSetup> {
    const read = (): Promise<TranscriptionSetup> => transcriptionApi.show(id);
    const source = { read, valuesOf: (stored: TranscriptionSetup) => stored.chosen };
    return saveUnchanged(setup.value ?? (await read()), source, (headers) =>
      transcriptionApi.setLanguage(id, code, headers),
    );
  }

  async function save(code: string): Promise<void> {
    const isSaving = pending !== null;
    [pending, about, error] = [code, '', undefined];
    if (isSaving) return;
    try {
      // Arrow keys choose in quick succession, and the last choice must be the last one stored.
      for (let sent: string | null = null; sent !== pending;) {
        sent = pending;
        setup.value = await store(sent);
      }
      about = s.saved;
      onsaved?.();
    } catch (failure) {
      if (isStale(failure)) await setup.load();
      error = sayingFailed(failure, (why) => s.unsaved({ why }));
    }
    pending = null;
  }
</script>

<Loaded resource={setup}>
  {#snippet children({ chosen, spoken_language })}
    <LanguageSelect
      fallback={chosen
        ? s.byDefault
        : s.byDefaultNamed({ language: spokenLanguageName(spoken_language) })}
      {about}
      {error}
      bind:value={() => pending ?? chosen ?? '', (code) => void save(code)}
    />
  {/snippet}
</Loaded>
