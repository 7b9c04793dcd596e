<!-- What a share link includes and leaves out, with the choices and a preview. -->
<script lang="ts">
  import Eye from '@lucide/svelte/icons/eye';
  import Lock from '@lucide/svelte/icons/lock';
  import type { Report } from '../../api/types.ts';
  import Checkbox from '../../ui/Checkbox.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import type { SharePreview } from '../api/shares.ts';
  import { sharedTitle, subtitle } from '../review/heading.ts';
  import PracticeReport from '../review/PracticeReport.svelte';
  import { shareText as s } from '#messages';

  interface Props {
    preview: SharePreview;
    withCv: boolean;
    withName: boolean;
    // The link exists, so the choices no longer change it.
    fixed: boolean;
  }
  let { preview, withCv = $bindable(), withName = $bindable(), fixed }: Props = $props();

  let { review, report } = $derived((withCv && preview.with_cv) || preview.without_cv);
  let name = $derived(withName ? (review.owner_name ?? null) : null);
  let answers = $derived(review.answers.length);
  let included = $derived([
    ...(name ? [s.name({ name })] : []),
    s.role,
    answers > 0 ? s.answers({ count: answers }) : s.scores,
    ...(withCv ? [s.cvQuotes] : []),
  ]);
  let excluded = $derived([
    withCv ? s.restOfCv : s.cv,
    ...Object.values(s.never),
    ...(name ? [] : [s.noName]),
  ]);
</script>

{#snippet list(title: string, Icon: typeof Eye, items: string[])}
  <div class="stack tight">
    <h3>{title}</h3>
    <ul aria-label={title}>
      {#each items as item (item)}<li><Icon /><span>{item}</span></li>{/each}
    </ul>
  </div>
{/snippet}

<div class="lists">
  {@render list(s.included, Eye, included)}
  {@render list(s.excluded, Lock, excluded)}
</div>
{#if !fixed}
  <div>
    {#if review.owner_name}<Checkbox label={s.includeName} bind:checked={withName} />{/if}
    {#if preview.with_cv}
      <Checkbox label={s.includeCv} about={s.includeCvAbout} bind:checked={withCv} />
    {/if}
  </div>
{/if}
{#if answers + review.unanswered.length > 0}
  <Disclosure title={s.preview}>
    <section class="stack preview" aria-label={s.preview}>
      <div>
        <h3>{sharedTitle(name, report.role)}</h3>
        <p class="soft">{subtitle(review)}</p>
      </div>
      <PracticeReport {review} report={report as Report} isPreview />
    </section>
  </Disclosure>
{/if}

<style>
  .lists {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(16rem, 100%), 1fr));
    gap: var(--s4);
  }
  .lists h3 {
    font-size: inherit;
  }
  h3,
  li {
    overflow-wrap: anywhere;
  }
  li {
    display: flex;
    gap: var(--s2);
    padding-block: 0.125rem;
  }
  li :global(svg) {
    flex: none;
    height: 1lh;
    color: var(--ink-soft);
  }
  .preview {
    padding-inline-start: var(--s4);
    border-inline-start: 2px solid var(--line);
  }
</style>
