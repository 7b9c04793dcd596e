<!-- What a person can choose as their evidence for one need. A choice is saved at once. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import { onMount, tick, untrack } from 'svelte';
  import { Draft } from '../../lib/draft.svelte.ts';
  import { matcher } from '../../lib/search.ts';
  import { Form, needed } from '../../parts/form.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import SearchField from '../../ui/SearchField.svelte';
  import TextField from '../../ui/TextField.svelte';
  import type { CvLine, EvidenceChoice, JobNeed, JobNeedList } from '../api/jobAds.ts';
  import { needsText as s } from '#messages';
  import { type Needs, whyNotSaved } from './needs.svelte.ts';

  // The server takes 400 bytes.
  const OWN_CHARS_MAX = 300;

  interface Props {
    needs: Needs;
    list: JobNeedList;
    need: JobNeed;
    onchosen: () => void;
  }
  let { needs, list, need, onchosen }: Props = $props();
  const uid = $props.id();
  const form = new Form();
  const draft = untrack(() => new Draft(`evidence-${needs.job}-${need.text}`));
  let root = $state<HTMLElement>();
  let query = $state('');
  let evidence = $derived(need.evidence);
  let own = $state(untrack(() => draft.text || (evidence?.kind === 'own' && evidence.text) || ''));
  let writes = $state(untrack(() => own !== '' || list.cv_lines.length === 0));

  // A line that was chosen from further down is shown with the closest ones.
  let offered = $derived.by(() => {
    const isClose = need.closest.some(({ id }) => id === evidence?.line_id);
    const chosen = list.cv_lines.filter(({ id }) => id === evidence?.line_id && !isClose);
    return [...chosen, ...need.closest];
  });
  let found = $derived.by(() => {
    const matches = matcher(query);
    return list.cv_lines.filter(({ text }) => matches(text));
  });

  onMount(async () => {
    await tick();
    root?.focus();
  });

  function pick(event: MouseEvent, choice: EvidenceChoice): void {
    // The second click of a double one would land on the next need.
    if (event.detail > 1) return;
    needs.pick(need.text, choice);
    onchosen();
  }

  function type(text: string): void {
    own = draft.text = text;
  }

  async function saveOwn(): Promise<void> {
    try {
      await needs.choose(need.text, { kind: 'own', text: own });
    } catch (error) {
      form.errors = { own: whyNotSaved(error) };
      return;
    }
    draft.text = '';
    onchosen();
  }
</script>

{#snippet option(text: string, choice: EvidenceChoice, isChosen: boolean)}
  <button
    type="button"
    class="option"
    aria-current={isChosen || undefined}
    onclick={(event) => pick(event, choice)}
  >
    <span>
      {#if choice.kind === 'cv'}<q>{text}</q>{:else}{text}{/if}
      {#if isChosen && evidence?.filled_in}<span class="small soft">{s.filledIn}</span>{/if}
    </span>
    {#if isChosen}<Check />{/if}
  </button>
{/snippet}

{#snippet lines(all: CvLine[])}
  {#each all as { id, text } (id)}
    {@render option(text, { kind: 'cv', line_id: id }, id === evidence?.line_id)}
  {/each}
{/snippet}

<div class="stack tight" role="group" aria-labelledby={uid} tabindex="-1" bind:this={root}>
  <h3 id={uid} dir="auto">{need.text}</h3>
  {#if offered.length > 0}
    <p class="small soft">{s.closest}</p>
    {@render lines(offered)}
  {:else if needs.isMatching && list.has_cv}
    <p class="small soft" role="status">{s.comparing}</p>
  {/if}
  {@render option(s.haveNone, { kind: 'no_experience' }, evidence?.kind === 'no_experience')}
  <div>
    {#if list.cv_lines.length > 0}
      <Disclosure title={offered.length > 0 ? s.otherLine : s.anyLine}>
        <SearchField label={s.search} bind:value={query} />
        <div class="stack tight all">{@render lines(found)}</div>
        <p class="small soft" role="status">
          {s.lineCount({ count: found.length })}
          {#if list.cv_truncated}{s.truncated({ count: list.cv_lines.length })}{/if}
        </p>
      </Disclosure>
    {/if}
    <Disclosure title={s.writeOwn} bind:open={writes}>
      <form novalidate onsubmit={(event) => form.submit(event, { own: needed(own) }, saveOwn)}>
        <TextField
          name="own"
          label={s.ownLabel}
          maxlength={OWN_CHARS_MAX}
          autocomplete="off"
          error={form.errors.own}
          bind:value={() => own, type}
        />
        <Button submit busy={form.busy}>{s.save}</Button>
      </form>
    </Disclosure>
  </div>
  {#if evidence && evidence.kind !== 'cleared'}
    <div>
      <Button variant="quiet" onclick={(event) => pick(event, { kind: 'cleared' })}>
        {s.clear}
      </Button>
    </div>
  {/if}
</div>

<style>
  [role='group'] {
    --search-width: 100%;
    outline: none;
  }
  h3 {
    font-size: var(--lead);
    text-wrap: pretty;
    overflow-wrap: anywhere;
  }
  h3::first-letter {
    text-transform: uppercase;
  }
  .option {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: space-between;
    gap: var(--s3);
    min-height: 2.75rem;
    padding: var(--s2) var(--s3);
    border: 1px solid var(--edge-soft);
    border-radius: var(--round);
    background: none;
    color: inherit;
    text-align: start;
    overflow-wrap: anywhere;
    cursor: pointer;
  }
  .option[aria-current] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  @media (hover: hover) {
    .option:hover {
      border-color: var(--accent);
    }
  }
  .option .small {
    display: block;
  }
  .all {
    max-height: 16rem;
    margin: calc(-1 * var(--s1));
    padding: var(--s1);
    overflow-y: auto;
  }
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
  }
  form > :global(.button) {
    justify-self: start;
  }
</style>
