<!-- What the keyboard can do here; opened with "?". -->
<script lang="ts">
  import { commands } from '../commands.svelte.ts';
  import { t } from '#messages';
  import Modal from './Modal.svelte';
  import { keyName } from '../ui/keyName.ts';

  let { open = $bindable() }: { open: boolean } = $props();
  let listed = $derived(commands.all.filter((command) => command.keys));
</script>

<Modal bind:open title={t.keys.title}>
  <p class="soft">{t.keys.about}</p>
  <dl>
    {#each listed as command (command.id)}
      <div>
        <dt>
          {#each command.keys ?? [] as key, i (i)}
            {#if i > 0}<span class="small soft between"
                >{command.shownOnly ? '+' : t.keys.then}</span
              >{/if}
            <kbd>{keyName(key)}</kbd>
          {/each}
        </dt>
        <dd>{command.label}</dd>
      </div>
    {/each}
  </dl>
  <label class="choice">
    <input type="checkbox" bind:checked={commands.singleKeys} />
    {t.keys.single}
  </label>
</Modal>

<style>
  .between {
    margin-inline: 0.25rem;
  }
  dl > div {
    display: grid;
    grid-template-columns: minmax(8rem, auto) 1fr;
    gap: var(--s4);
    align-items: center;
    padding-block: 0.5rem;
    border-block-end: 1px solid var(--line);
  }
</style>
