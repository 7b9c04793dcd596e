<!-- Uploads, edits or removes the CV. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { saying } from '../../api/client.ts';
  import Career from '../../parts/Career.svelte';
  import Notice from '../../parts/Notice.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import { ownCvText as s, profileText, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Confirm from '../../ui/Confirm.svelte';
  import DropZone from '../../ui/DropZone.svelte';
  import ProgressBar from '../../ui/ProgressBar.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { readCareerDraft } from './careerDraft.ts';
  import type { OwnCv } from './cv.svelte.ts';
  import { ownDrafts } from '../../lib/draft.svelte.ts';

  let { cv, onremoved }: { cv: OwnCv; onremoved: () => void } = $props();
  const ACCEPTED = '.pdf,.docx,.odt,.rtf,.txt,.md,.markdown';

  let reading = $state('');
  let imported = $state.raw<{ name: string; previous: string } | null>(null);
  let problem = $state('');
  let isRemoving = $state(false);
  const hasCorrections = readCareerDraft(ownDrafts()) !== null;
  let showsHistory = $state(hasCorrections);
  // A history to check comes before the text, but nothing moves while the person types.
  let isHistoryFirst = $state(hasCorrections);
  let hasTyped = false;

  $effect(() => {
    if (cv.history === 'clear' || reading) return;
    showsHistory = true;
    if (!hasTyped) isHistoryFirst = true;
  });

  function type(text: string): void {
    hasTyped = true;
    isHistoryFirst &&= text.trim() !== '';
    cv.edit(text);
  }

  async function attempt(action: () => Promise<void>): Promise<void> {
    problem = '';
    try {
      await action();
    } catch (error) {
      problem = saying(error);
    }
  }

  async function upload(file: File): Promise<void> {
    const previous = cv.text;
    hasTyped = false;
    [reading, imported] = [file.name, null];
    await attempt(async () => {
      await cv.upload(file);
      imported = { name: file.name, previous };
    });
    reading = '';
  }

  function restore(text: string): void {
    cv.edit(text);
    imported = null;
  }

  async function remove(): Promise<void> {
    await cv.remove();
    isRemoving = false;
    await tick();
    onremoved();
    toast.show(s.removed);
  }
</script>

{#snippet history()}
  {#if cv.text.trim() !== ''}
    <Disclosure title={profileText.career.title} bind:open={showsHistory}>
      <Career version={cv.version} onconfirmed={() => (cv.history = 'clear')} />
      {#if cv.history !== 'uncertain'}<p><a href="/facts">{s.facts}</a></p>{/if}
    </Disclosure>
  {/if}
{/snippet}

{#if cv.loaded}
  <p class="soft">{s.about}</p>
  <DropZone label={s.upload} about={s.formats} accept={ACCEPTED} busy={!!reading} onfile={upload} />
  {#if reading}<ProgressBar label={s.reading({ file: reading })} />{/if}
  {#if problem}<Notice kind="bad" text={problem} />{/if}
  {#if imported}
    {const { name, previous } = $derived(imported)}
    <Notice kind="good" text={s.imported({ file: name })}>
      {#if previous.trim()}<Button onclick={() => restore(previous)}>{s.restore}</Button>{/if}
    </Notice>
  {/if}
  {#if cv.state === 'conflict'}
    <Notice kind="warn" text={s.conflict}>
      <div class="row">
        <Button onclick={() => attempt(() => cv.useStored())}>{s.useOther}</Button>
        <Button onclick={() => cv.save({ overwrite: true })}>{s.keepMine}</Button>
      </div>
    </Notice>
  {/if}
  {#if isHistoryFirst}{@render history()}{/if}
  <div class="stack tight">
    <TextField
      name="cv_text"
      label={s.text}
      rows={12}
      readonly={!!reading}
      bind:value={() => cv.text, type}
    />
    <div class="row apart below">
      <p class="small soft" role="status">{s.states[cv.state]}</p>
      {#if cv.text !== '' || cv.state !== 'idle'}
        <Button variant="quiet" onclick={() => (isRemoving = true)}>{s.remove}</Button>
      {/if}
    </div>
  </div>
  {#if cv.problem && !problem}
    <Notice kind="bad" text={cv.problem}>
      <Button onclick={() => cv.save()}>{t.retry}</Button>
    </Notice>
  {/if}
  {#if !isHistoryFirst}{@render history()}{/if}
{:else if cv.problem}
  <Notice kind="bad" text={cv.problem}><Button onclick={() => cv.load()}>{t.retry}</Button></Notice>
{:else}
  <p class="soft" role="status">{t.loading}</p>
{/if}
{#if isRemoving}
  <Confirm
    danger
    title={s.remove}
    text={s.removeAbout}
    action={s.removeConfirm}
    run={remove}
    onclose={() => (isRemoving = false)}
  />
{/if}

<style>
  .below {
    min-height: var(--target);
  }
</style>
