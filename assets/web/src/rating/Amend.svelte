<!-- A change of mind about a submitted scorecard: only what differs is sent, with its reason. -->
<script lang="ts">
  import { onMount, type Snippet, untrack } from 'svelte';
  import type { CardPatch, OwnCard } from '../api/hiring.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import Field from '../parts/Field.svelte';
  import { Form, needed } from '../parts/form.svelte.ts';
  import FormTrouble from '../parts/FormTrouble.svelte';
  import Notice from '../parts/Notice.svelte';
  import { rating as s, t } from '#messages';
  import type { Sheet } from './card.svelte.ts';
  import CardFields from '../interview/rating/CardFields.svelte';
  import type { AmendmentDraft } from '../interview/rating/amendmentDraft.ts';
  import type { Slot } from '../lib/storage.ts';
  import { changes, isEmpty, joined, latest, withEdits } from './edits.ts';

  interface Props {
    sheet: Sheet;
    card: OwnCard;
    draft: Slot<AmendmentDraft>;
    who: (competency: string) => string;
    quotes: Snippet<[competency: string]>;
    onclose: () => void;
  }
  let { sheet, card, draft, who, quotes, onclose }: Props = $props();
  const uid = $props.id();
  const form = new Form();
  let heading = $state<HTMLElement>();
  const begun = untrack(() => draft.read());
  let reason = $state(begun?.reason ?? '');
  let edits = $state.raw<CardPatch>(untrack(() => joined(sheet.late ?? {}, begun?.edits ?? {})));
  let now = $derived(latest(card));
  let next = $derived(withEdits(now, edits));

  onMount(() => heading?.focus());
  $effect(() => void draft.write(reason || !isEmpty(edits) ? { reason, edits } : null));

  async function save(): Promise<void> {
    const changed = changes(now, next);
    if (isEmpty(changed)) throw new Error(s.amendNothing);
    await sheet.amend({ reason: reason.trim(), ...changed });
    announce(s.amended);
    onclose();
  }
  function cancel(): void {
    sheet.forgetLate();
    onclose();
  }
</script>

<form
  class="stack wide"
  novalidate
  aria-labelledby="amend-{uid}"
  onsubmit={(event) => form.submit(event, { reason: needed(reason) }, save)}
>
  <div class="stack tight">
    <h2 id="amend-{uid}" tabindex="-1" bind:this={heading}>{s.amendTitle}</h2>
    <p class="soft">{s.amendAbout}</p>
  </div>
  {#if sheet.late}<Notice kind="warn" text={s.late} />{/if}
  <CardFields
    card={next}
    privateNote={null}
    competencies={sheet.competencies}
    {who}
    {quotes}
    errors={form.errors}
    onedit={(more) => (edits = joined(edits, more))}
    onaim={() => undefined}
  />
  <Field name="reason" label={s.amendWhy} error={form.errors['reason']}>
    {#snippet children(wiring)}
      <textarea {...wiring} class="input" rows="3" bind:value={reason}></textarea>
    {/snippet}
  </Field>
  <FormTrouble {form} />
  <div class="row">
    <button class="button primary" type="submit" aria-disabled={form.busy}
      >{form.busy ? s.amendSaving : s.amendSave}</button
    >
    <button class="button" type="button" onclick={cancel}>{t.cancel}</button>
  </div>
</form>

<style>
  h2:focus {
    outline: none;
  }
</style>
