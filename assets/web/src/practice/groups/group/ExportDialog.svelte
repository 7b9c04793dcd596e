<!-- Offers a group's credit as a file, after saying what is still undecided. -->
<script lang="ts">
  import { creditExportText as s, groupText } from '#messages';
  import { allPages } from '../../../lib/api/pages.ts';
  import Modal from '../../../parts/Modal.svelte';
  import Notice from '../../../parts/Notice.svelte';
  import Button from '../../../ui/Button.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import { type Group, groupsApi } from '../api.ts';
  import { canvasExport, groupExports, withoutRow } from './exports.ts';
  import { partlyMarked } from './partlyMarked.ts';

  let { group, onclose }: { group: Group; onclose: () => void } = $props();

  // The page's own table may be searched, or show only its first rows.
  const table = new Resource(() =>
    allPages((cursor) => groupsApi.table(group.id, { cursor, limit: 200 })),
  );

  let waiting = $derived(table.value?.to_review ?? group.to_review);
  let unlisted = $derived(withoutRow(table.value?.items ?? []));
  let [workbook, csv] = $derived(groupExports(group.id));
  let unfinished = $derived(table.value ? partlyMarked(table.value) : []);
  let others = $derived([
    { href: csv?.href, label: s.csv },
    { href: canvasExport(group.id), label: s.canvas },
    ...unfinished.map(({ id, title }) => ({
      href: canvasExport(group.id, id),
      label: s.canvasOne({ title }),
    })),
    { href: groupExports(group.id, 'wide')[0]?.href, label: s.wide },
  ]);
</script>

<Modal open title={s.title} {onclose}>
  {#if waiting}
    <Notice kind="warn">
      <p>{groupText.waiting({ count: waiting })} {s.waiting}</p>
    </Notice>
  {/if}
  {#if unlisted > 0}<Notice kind="warn" text={s.unlisted({ count: unlisted })} />{/if}
  <p>{s.about}</p>
  <div>
    {#if workbook}
      <Button variant="primary" href={workbook.href} download onclick={onclose}>
        {workbook.label}
      </Button>
    {/if}
  </div>
  <ul class="bullets">
    {#each others as { href, label } (href)}<li>
        <a {href} download onclick={onclose}>{label}</a>
      </li>{/each}
  </ul>
</Modal>

<style>
  a {
    display: inline-flex;
    align-items: center;
    min-height: var(--target);
  }
</style>
