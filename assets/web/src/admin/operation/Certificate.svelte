<!-- Where the HTTPS certificate comes from, and when it expires and is renewed. -->
<script lang="ts">
  import type { Overview } from '../../api/types.ts';
  import { date, dateTime } from '../../formats.ts';
  import { certificateText as s } from '#messages';
  import Section from '../../ui/Section.svelte';
  import Values from '../../ui/Values.svelte';

  let { certificate }: { certificate: Overview['certificate'] } = $props();
  let { acme, by, ends_at: endsAt } = $derived(certificate);

  let values = $derived.by((): [string, string][] => {
    if (!acme) return [];
    const rows: [string, string][] = [
      [s.name, acme.domain],
      [s.issuer, acme.issuer],
    ];
    if (by === 'acme' && endsAt) rows.push([s.validUntil, dateTime(endsAt)]);
    if (acme.next_order_at && !acme.error) rows.push([s.renewal, dateTime(acme.next_order_at)]);
    return rows;
  });
</script>

<Section title={s.title} about={acme && by !== 'acme' ? s.waiting : ''}>
  {#if acme}
    <Values {values} />
    {#if acme.ordering && !acme.error}<p class="soft">{s.ordering}</p>{/if}
  {:else if by === 'local_authority'}
    <p>{s.local} <a href="/help/certificates">{s.getTrusted}</a></p>
  {:else if endsAt}
    <p>{s.until({ when: date(endsAt) })} <span class="soft">{s.file}</span></p>
  {:else}
    <p>{location.protocol === 'https:' ? s.proxy : s.none}</p>
  {/if}
</Section>
