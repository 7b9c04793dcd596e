<!-- The language in which a position addresses its candidates. Empty follows each candidate. -->
<script lang="ts">
  import { positionLanguageText as s } from '#messages';
  import { capitalised, languageName } from '../../../formats.ts';
  import {
    type Language,
    type LanguageEntry,
    loadLanguages,
  } from '../../../shared/languages/languages.ts';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import Select from '../../../ui/Select.svelte';

  interface Props {
    value: Language | '';
    onchange: (value: Language | '', all: LanguageEntry[]) => void;
  }
  let { value, onchange }: Props = $props();
  const languages = new Resource(loadLanguages);
  const option = ({ language }: LanguageEntry) => ({
    value: language,
    label: capitalised(languageName(language)),
  });
</script>

<Loaded resource={languages}>
  {#snippet children(all)}
    <Select
      name="language"
      label={s.label}
      about={value ? s.about : s.aboutNone}
      options={[{ value: '' as const, label: s.none }, ...all.map(option)]}
      bind:value={() => value, (next) => onchange(next, all)}
    />
  {/snippet}
</Loaded>
