<!-- For admins: retention periods, consent texts, legal holds and erasure receipts. -->
<script lang="ts">
  import { organisationApi } from '../../shared/api/organisation.ts';
  import LegalForm from '../settings/LegalForm.svelte';
  import LegalHolds from '../settings/LegalHolds.svelte';
  import RetentionRules from '../settings/RetentionRules.svelte';
  import { api } from '../../shared/api/admin.ts';
  import type { Erased } from '../../api/types.ts';
  import { dateTime, number } from '../../formats.ts';
  import PageHead from '../../parts/PageHead.svelte';
  import { plain } from '../../lib/names.ts';
  import { admin, incomplete, legalText } from '#messages';
  import Button from '../../ui/Button.svelte';
  import DetailsRow from '../../ui/DetailsRow.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { PagedList } from '../../ui/pagedList.svelte.ts';
  import { Resource } from '../../ui/resource.svelte.ts';
  import Section from '../../ui/Section.svelte';
  import ShowMore from '../../ui/ShowMore.svelte';
  import Values from '../../ui/Values.svelte';
  import ConsentTexts from '../settings/ConsentTexts.svelte';

  const s = admin.privacy;
  const retention = new Resource(api.retention);
  const legal = new Resource(organisationApi.legal);
  const receipts = new PagedList(api.erasures);

  function values({ receipt_id, counts }: Erased): (readonly [string, string])[] {
    const erased = Object.entries(counts).map(([kind, n]) => [plain(kind), number(n)] as const);
    return [[s.receipt, receipt_id], ...erased];
  }
</script>

<div class="stack">
  <PageHead title={s.title} />
  <Section title={s.retentionTitle} about={s.retentionAbout}>
    <Loaded resource={retention}>
      {#snippet children(stored)}
        <RetentionRules {stored} onsaved={() => receipts.load()} />
      {/snippet}
    </Loaded>
  </Section>
  <Section title={legalText.title} about={legalText.about}>
    <Loaded resource={legal}>
      {#snippet children(stored)}<LegalForm {stored} />{/snippet}
    </Loaded>
  </Section>
  <ConsentTexts />
  <LegalHolds />
  <Section title={s.receiptsTitle}>
    <Loaded resource={receipts}>
      {#snippet children({ items })}
        {#if items.length > 0}
          <ul>
            {#each items as receipt (receipt.receipt_id)}
              {const title = $derived(receipt.person_id ? s.personErased : s.byRule)}
              <DetailsRow {title} note={dateTime(receipt.erased_at)}>
                <Values values={values(receipt)} />
              </DetailsRow>
            {/each}
          </ul>
          <ShowMore list={receipts} label={incomplete.receipts} />
        {/if}
        <div class="row apart">
          {#if items.length === 0}<p class="soft">{s.receiptsEmpty}</p>{/if}
          <Button href="/people?show=everyone">{s.findPerson}</Button>
        </div>
      {/snippet}
    </Loaded>
  </Section>
</div>
