<!-- The invitations of people who were added together. The text pastes into a spreadsheet. -->
<script lang="ts">
  import type { Person } from '../../api/types.ts';
  import { dateTime } from '../../formats.ts';
  import CopyText from '../../parts/CopyText.svelte';
  import Modal from '../../parts/Modal.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { reachOf } from '../../parts/reach.ts';
  import { admin, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';

  let { people, onclose }: { people: readonly Person[]; onclose: () => void } = $props();
  const s = admin.people;
  const urlOf = (person?: Person): URL => new URL(person?.invite_url ?? '', location.origin);
  let emailed = $derived(people.every((person) => person.emailed));
  let first = $derived(urlOf(people[0]));
  let lines = $derived(people.map((one) => [one.display_name, one.email, urlOf(one)].join('\t')));
</script>

{#snippet links()}
  {#if reachOf(first) === 'here'}
    <Notice kind="warn" text={s.linksHereOnly}>
      <a href="/help/install#let-others-in" target="_blank">{t.linkHereHow}</a>
    </Notice>
  {/if}
  <CopyText label={s.linksLabel} value={lines.join('\n')} primary={!emailed} />
  {#if reachOf(first) === 'warned'}
    <p class="small soft">{t.linkWarns({ url: first.origin.replace('https:', 'http:') })}</p>
  {/if}
{/snippet}

{#if emailed}
  <Modal open title={s.emailedMany({ n: people.length })} {onclose}>
    <Disclosure title={s.showLinks}>{@render links()}</Disclosure>
    {#snippet acts()}<Button variant="primary" onclick={onclose}>{s.done}</Button>{/snippet}
  </Modal>
{:else}
  <Modal open firm wide title={s.linksTitle({ n: people.length })} {onclose}>
    <p class="soft">{s.linksAbout({ when: dateTime(people[0]?.invite_expires_at) })}</p>
    {@render links()}
  </Modal>
{/if}
