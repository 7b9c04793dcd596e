<!-- Edits what an application page says and asks. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { tabStore } from '../../lib/storage.ts';
  import { type ApplicationPage, applications, concerns } from '../../shared/api/applications.ts';
  import { type Checks, Form, needed } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import { listingText, pageText as s, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Checkbox from '../../ui/Checkbox.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import TextField from '../../ui/TextField.svelte';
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
  const slot = tabStore.slot<{ changes?: string }>(
    untrack(() => `apply ${positionId} page ${page.revision}`),
  );
  const stored = untrack(() => ({
    description: page.description,
    location: page.location,
    country: page.country,
    remote_countries: page.remote_countries,
    listed: page.listed,
    privacy_notice: page.privacy_notice,
    questions: page.questions.map(cleaned),
  }));
  type Changes = Partial<typeof stored>;
  const unsaved = JSON.parse(slot.read()?.changes ?? '{}') as Changes;
  let draft = $state({ ...structuredClone(stored), ...unsaved });
  let isRemote = $state(untrack(() => draft.remote_countries.length > 0));
  let hasListing = $derived(page.country_choices.length > 0);
  let latest = untrack(() => page);
  // Only these are sent, so that a colleague's changes to the other fields stay.
  let changes: Changes = $derived(
    Object.fromEntries(
      Object.entries(draft).filter(
        ([name, value]) => JSON.stringify(value) !== JSON.stringify(stored[name as keyof Changes]),
      ),
    ),
  );
  $effect(() => void slot.write({ changes: JSON.stringify(changes) }));

  async function save(publishes: boolean): Promise<void> {
    const seen = latest;
    latest = await applications.page(positionId);
    // The description belongs to the position, so the page's revision does not cover it.
    if ('description' in changes && latest.description !== seen.description) {
      throw new Error(s.stale);
    }
    const body = { ...changes, enabled: publishes || seen.enabled, base_revision: seen.revision };
    if (body.questions) body.questions = body.questions.map(cleaned);
    try {
      onsaved(await applications.savePage(positionId, body));
    } catch (cause) {
      throw concerns(cause, 'base_revision') ? new Error(s.stale, { cause }) : cause;
    }
  }
  function submit(event: SubmitEvent): void {
    const lacksCountry = isRemote && draft.remote_countries.length === 0;
    const checks: Checks = {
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
  <TextField
    name="description"
    label={s.description}
    about={listingText.markdown}
    rows={6}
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
  <QuestionFields
    published={page.enabled ? page.questions : []}
    errors={form.errors}
    bind:questions={draft.questions}
  />
  {#if hasListing}
    <Checkbox
      label={listingText.listed}
      about={draft.listed ? '' : listingText.unlistedAbout}
      bind:checked={draft.listed}
    />
  {/if}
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
      {#if page.enabled}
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
  .row {
    justify-content: flex-end;
  }
</style>
