<!-- Find a command, and for staff also a candidate, position or person: Ctrl-K, or ⌘K on a Mac. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { commands, type Command } from '../commands.svelte.ts';
  import { hires } from '../lib/roles.ts';
  import type { Results } from '../app/search/results.ts';
  import { session } from '../session.svelte.ts';
  import { t } from '#messages';
  import Modal from './Modal.svelte';
  import { keyName } from '../ui/keyName.ts';
  import { matcher } from '../lib/search.ts';

  let { open = $bindable() }: { open: boolean } = $props();
  let query = $state('');
  let at = $state(0);
  const uid = $props.id();
  // Typing pauses this long before the server is asked.
  const PAUSE_MS = 150;

  let searches = $derived(hires(session.me?.role));
  let words = $derived(searches ? query.trim() : '');
  let results = $state.raw<Results | null>(null);
  $effect(() => {
    // Enter must not open a result of an earlier query.
    results = null;
    const asked = words;
    if (!asked) return;
    const timer = setTimeout(async () => {
      const answer = await import('../app/search/results.ts').then(
        ({ search }) => search(asked),
        () => ({ items: [], status: () => t.errors.chunk }),
      );
      if (asked === words) results = answer;
    }, PAUSE_MS);
    return () => clearTimeout(timer);
  });

  let found = $derived(
    commands.all
      .filter((command) => !command.shownOnly)
      .filter((command) => matcher(query)(command.label))
      .concat(results?.items ?? []),
  );
  let chosen = $derived(found[Math.min(at, found.length - 1)]);

  async function run(command: Command | undefined): Promise<void> {
    if (!command) return;
    open = false;
    // Nothing behind an open dialog can have the focus.
    await tick();
    command.run();
  }
  function keys(event: KeyboardEvent): void {
    const last = found.length - 1;
    if (event.key === 'ArrowDown') at = at >= last ? 0 : at + 1;
    else if (event.key === 'ArrowUp') at = at <= 0 ? last : at - 1;
    else if (event.key === 'Enter') void run(chosen);
    else return;
    event.preventDefault();
    document.getElementById(`${uid}-${chosen?.id}`)?.scrollIntoView({ block: 'nearest' });
  }
</script>

<Modal bind:open title={searches ? t.palette.search : t.palette.title} onclose={() => ((query = ''), (at = 0))}>
  <div class="stack tight">
    <label for="find-{uid}">{searches ? t.palette.searchLabel : t.palette.label}</label>
    <!-- The dialog was opened to type here. -->
    <!-- svelte-ignore a11y_autofocus -->
    <input
      class="input"
      id="find-{uid}"
      role="combobox"
      aria-expanded="true"
      aria-controls="list-{uid}"
      aria-activedescendant={chosen ? `${uid}-${chosen.id}` : undefined}
      autocomplete="off"
      autofocus
      bind:value={query}
      oninput={() => (at = 0)}
      onkeydown={keys}
    />
    <p class="soft small" role="status">
      {#if words}{results?.status(found.length) ?? t.loading}
      {:else}{found.length === 0 ? t.palette.none : t.palette.count({ n: found.length })}{/if}
    </p>
    <ul id="list-{uid}" role="listbox" aria-label={t.palette.title}>
      {#each found as command (command.id)}
        <!-- Keys are handled by the field, as a combobox wants it. -->
        <!-- svelte-ignore a11y_click_events_have_key_events -->
        <li
          id="{uid}-{command.id}"
          role="option"
          aria-selected={command === chosen}
          onclick={() => run(command)}
        >
          <span>
            {command.label}
            {#if command.detail}<br /><span class="small soft">{command.detail}</span>{/if}
          </span>
          {#if command.keys}
            <span class="keys" aria-hidden="true">
              {#each command.keys as key (key)}<kbd>{keyName(key)}</kbd>{/each}
            </span>
          {/if}
        </li>
      {/each}
    </ul>
  </div>
</Modal>

<style>
  label {
    font-weight: 560;
  }
  /* A fixed height keeps the dialog and its field in place while results come and go. */
  ul {
    height: min(24rem, 50dvh);
    overflow-y: auto;
  }
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-height: var(--target);
    padding: 0.375rem 0.75rem;
    border-radius: 0.5rem;
    cursor: pointer;
    overflow-wrap: anywhere;
  }
  li:hover {
    background: var(--sunken);
  }
  li[aria-selected='true'] {
    background: var(--accent-soft);
    box-shadow: inset 3px 0 0 var(--accent);
  }
  .keys {
    display: flex;
    gap: 0.25rem;
  }
</style>
