<!-- The pad's language, its save state, rare actions and Run. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import Play from '@lucide/svelte/icons/play';
  import Square from '@lucide/svelte/icons/square';
  import { canRun } from '../runner/run.ts';
  import { padText } from '#messages';
  import ActionMenu, { type Action } from '../../ui/ActionMenu.svelte';
  import Button from '../../ui/Button.svelte';
  import type { Execution } from './execution.svelte.ts';
  import { LANGUAGES, languageName } from './languages.ts';
  import type { Task } from './protocol.ts';
  import type { SaveState } from './sync.ts';

  interface Props {
    language: string;
    task: Task | undefined;
    saveState: SaveState;
    readOnly: boolean;
    execution: Execution;
    actions: readonly Action[];
    onlanguage: (language: string) => void;
    onrun: () => void;
  }
  let { language, task, saveState, readOnly, execution, actions, onlanguage, onrun }: Props =
    $props();

  /** Longer than the pause between two edits, so that the text does not flicker while typing. */
  const SAVED_DELAY_MS = 700;

  let shownState = $state<SaveState | null>(null);
  const offered = $derived([
    ...new Set([...LANGUAGES.keys(), ...Object.keys(task ?? {}), language]),
  ]);
  const groups = $derived([
    { label: padText.runnable, languages: offered.filter(canRun) },
    { label: padText.notRunnable, languages: offered.filter((one) => !canRun(one)) },
  ]);
  const isUnsaved = $derived(shownState === 'retrying' || shownState === 'refused');

  $effect(() => {
    if (saveState !== 'saved') {
      shownState = saveState;
      return;
    }
    const timer = setTimeout(() => (shownState &&= 'saved'), SAVED_DELAY_MS);
    return () => clearTimeout(timer);
  });
</script>

<div class="toolbar">
  {#if readOnly}
    <span class="name">{languageName(language)}</span>
    <span class="badge">{padText.readOnly}</span>
  {:else}
    <span class="language">
      <select aria-label={padText.language} bind:value={() => language, onlanguage}>
        {#each groups as group (group.label)}
          <optgroup label={group.label}>
            {#each group.languages as one (one)}
              <option value={one}>{languageName(one)}</option>
            {/each}
          </optgroup>
        {/each}
      </select>
      <ChevronDown />
    </span>
  {/if}
  <span class="state small soft">
    <span role="status">
      {#if shownState && isUnsaved}<span class="badge warn">{padText.states[shownState]}</span>{/if}
    </span>
    {#if shownState && !isUnsaved}{padText.states[shownState]}{/if}
  </span>
  {#if actions.length > 0}<ActionMenu name={padText.more} {actions} />{/if}
  {#if !readOnly && (canRun(language) || execution.phase)}
    <Button
      title={execution.phase ? undefined : padText.runKeys}
      onclick={() => (execution.phase ? execution.stop() : onrun())}
    >
      {#if execution.phase}<Square />{padText.stop}{:else}<Play />{padText.run}{/if}
    </Button>
  {:else if !readOnly && language !== 'text'}
    <span class="small soft">{padText.cannotRun({ language: languageName(language) })}</span>
  {/if}
</div>

<style>
  .toolbar {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s2);
    min-height: 2.875rem;
    padding: var(--s1) 0.625rem;
    border-block-end: 1px solid var(--line);
  }
  .name {
    padding-inline-start: 0.375rem;
    font-weight: 530;
  }
  .language {
    position: relative;
    display: flex;
    align-items: center;
    color: var(--ink-soft);
  }
  select {
    min-height: var(--target);
    padding: 0 1.875rem 0 var(--s3);
    border: 0;
    border-radius: var(--round);
    background: var(--card);
    font-size: var(--field-text);
    font-weight: 530;
    appearance: none;
    cursor: pointer;
    field-sizing: content;
  }
  select:hover {
    background: var(--sunken);
    color: var(--ink);
  }
  .language :global(svg) {
    position: absolute;
    inset-inline-end: var(--s2);
    pointer-events: none;
  }
  .state {
    margin-inline-start: auto;
  }
</style>
