<!-- Edits what an application page says and asks. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { tabStore } from '../../lib/storage.ts';
  import { type ApplicationPage, applications } from '../../shared/api/applications.ts';
  import { type Checks, Form, needed } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import { listingText, pageText as s, t } from '#messages';
  import { currentName, wallOf } from '../../positions/zone.ts';
  import { zoneName } from '../../shared/schedule/cityName.ts';
  import { ownZone } from '../../visit/when.ts';
  import Button from '../../ui/Button.svelte';
  import Checkbox from '../../ui/Checkbox.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { Editor, type Edits } from '../../ui/editor.svelte.ts';
  import StaleNotice from '../../ui/StaleNotice.svelte';
  import { closingDateIn } from './adClosingDate.ts';
  import { describe, type PageValues, valuesOf } from './pageValues.ts';
  import DescriptionEditor from './DescriptionEditor.svelte';
  import LegalPrompt from './LegalPrompt.svelte';
  import QuestionFields from './QuestionFields.svelte';
  import { cleaned, isBlank, optionsProblem } from './questions.ts';
  import WorkplaceFields from './WorkplaceFields.svelte';

  interface Props {
    positionId: string;
    page: ApplicationPage;
    onsaved: (page: ApplicationPage) => void;
    oncancel: () => void;
  }
  let { positionId, page, onsaved, oncancel }: Props = $props();
  const form = new Form();
  const editor = new Editor(
    untrack(() => page),
    { read: () => applications.page(positionId), valuesOf, describe },
  );

  const slot = tabStore.slot<Edits<PageValues>>(untrack(() => `apply ${positionId} page`));
  editor.restore(slot.read());
  $effect(() => void slot.write(editor.edits));

  let draft = $derived(editor.values);
  let isRemote = $state(editor.values.remote_countries.length > 0);
  let legal = $state<{ ask: () => Promise<boolean> }>();
  let zone = $derived(editor.stored.closing?.time_zone ?? currentName(ownZone()));

  // The field follows the date that the ad states, unless the user has chosen another. In a page
  // that was saved before, an empty field was their choice too.
  let stated = $derived(
    closingDateIn(draft.description, wallOf(new Date().toISOString(), zone).date),
  );
  let followed = untrack(() => (editor.stored.revision > 0 ? stated : ''));
  $effect(() => {
    const date = stated;
    if (!date) return;
    untrack(() => {
      if (date !== followed && ['', followed].includes(draft.closes_on)) draft.closes_on = date;
      followed = date;
    });
  });

  async function save(publishes: boolean): Promise<void> {
    if (publishes && !(await legal?.ask())) return;

    draft.enabled = publishes || editor.stored.enabled;
    const isSaved = await editor.save((headers) => {
      const { closes_on: date, ...rest } = draft;
      const fields = Object.entries({ ...rest, questions: draft.questions.map(cleaned) });
      const changes = fields.filter(([name]) => editor.isChanged(name as keyof PageValues));
      const body = {
        ...Object.fromEntries(changes),
        ...(editor.isChanged('closes_on') && { closing: date ? { date, time_zone: zone } : null }),
        enabled: draft.enabled,
      };
      return applications.savePage(positionId, body, headers);
    });
    isRemote = draft.remote_countries.length > 0;
    if (!isSaved) return;

    slot.write(null);
    onsaved(editor.stored);
  }
  function submit(event: SubmitEvent): void {
    const lacksCountry = isRemote && draft.remote_countries.length === 0;
    const date = (event.target as HTMLFormElement).querySelector<HTMLInputElement>('[type="date"]');
    const checks: Checks = {
      // A partly typed date has an empty value, which would remove it.
      'closing.date': date?.validity.badInput ? s.closingIncomplete : undefined,
      remote_countries: lacksCountry ? listingText.remoteNeedsCountry : undefined,
    };
    draft.questions = draft.questions.filter((question) => !isBlank(question));
    for (const [n, question] of draft.questions.entries()) {
      checks[`questions[${n}].text`] = needed(question.text);
      checks[`questions[${n}].options`] = optionsProblem(question);
    }
    void form.submit(event, checks, () =>
      save(event.submitter?.getAttribute('name') === 'publish'),
    );
  }
  function cancel(): void {
    slot.write(null);
    oncancel();
  }
</script>

<form class="stack" novalidate onsubmit={submit}>
  <StaleNotice changes={editor.changes} />
  <DescriptionEditor
    page={draft}
    error={form.errors['description']}
    bind:value={draft.description}
  />
  <WorkplaceFields
    choices={page.country_choices}
    errors={form.errors}
    bind:location={draft.location}
    bind:country={draft.country}
    bind:remoteCountries={draft.remote_countries}
    bind:isRemote
  />
  <TextField
    name="closing.date"
    type="date"
    label={s.closingDate}
    about={s.closingAbout({ zone: zoneName(zone) })}
    optional
    error={form.errors['closing.date'] ?? form.errors['closing.time_zone']}
    bind:value={draft.closes_on}
  />
  <QuestionFields errors={form.errors} bind:questions={draft.questions} />
  <Checkbox
    label={listingText.listed}
    about={draft.listed ? '' : listingText.unlistedAbout}
    bind:checked={draft.listed}
  />
  <Disclosure title={s.privacy}>
    <TextField
      name="privacy_notice"
      label={s.ownNotice}
      about={s.ownNoticeAbout}
      rows={4}
      error={form.errors['privacy_notice']}
      bind:value={draft.privacy_notice}
    />
  </Disclosure>
  <div class="footer stack">
    {#if form.problem}<FormTrouble {form} />{/if}
    <div class="row">
      {#if editor.stored.enabled}
        <Button onclick={cancel}>{t.cancel}</Button>
        <Button submit variant="primary" busy={form.busy}>{s.save}</Button>
      {:else}
        <Button submit busy={form.busy}>{s.saveDraft}</Button>
        {#if page.has_email}
          <Button submit name="publish" variant="primary" busy={form.busy}>{s.publish}</Button>
        {/if}
      {/if}
    </div>
  </div>
</form>
<LegalPrompt bind:this={legal} />

<style>
  .footer {
    position: sticky;
    inset-block-end: 0;
    margin-block: calc(-1 * var(--s3));
    padding-block: var(--s3);
    background: var(--card);
  }
  form :global(:is(input, select, textarea, button, summary)) {
    scroll-margin-block-end: 5rem;
  }
  form :global([type='date']) {
    max-width: 12rem;
  }
  .row {
    justify-content: flex-end;
  }
</style>
