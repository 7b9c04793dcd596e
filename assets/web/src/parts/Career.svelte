<!-- The career history that was read from the CV, which its owner confirms or corrects. -->
<script lang="ts">
  import { tick } from 'svelte';
  import DiscardButton from '../ui/DiscardButton.svelte';
  import { ApiError, saying } from '../api/client.ts';
  import { api } from '../api/routes.ts';
  import type { Career, Profile } from '../api/types.ts';
  import {
    type CareerDraft,
    type CareerRow as Row,
    type History,
    historyOf,
    isSameHistory,
    readCareerDraft,
    writeCareerDraft,
  } from '../practice/start/careerDraft.ts';
  import { ownDrafts } from '../lib/draft.svelte.ts';
  import { profileText, t } from '#messages';
  import Badge from '../ui/Badge.svelte';
  import { announce } from './announce.svelte.ts';
  import Field from './Field.svelte';
  import Notice from './Notice.svelte';
  import { trySave } from '../lib/api/versions.ts';

  // Another text of the CV has another number.
  let { version, onconfirmed }: { version: number; onconfirmed: () => void } = $props();

  type Stage = Career['stages'][number];
  const PARTS = ['role', 'employer', 'begun', 'ended'] as const;

  let rows = $state<Row[]>([]);
  let skills = $state<string[]>([]);
  let unread = $state<string[]>([]);
  let confirmed = $state(false);
  let ready = $state(false);
  let busy = $state(false);
  let open = $state<number | null>(null);
  let trouble = $state('');
  let errors = $state<Record<string, string>>({});
  let list = $state<HTMLElement>();
  let next = 0;
  const drafts = ownDrafts();
  let base = $state.raw<History>({ rows: [], skills: [] });
  let stored = $state.raw<Profile>();
  let isEdited = $derived(!isSameHistory({ rows, skills }, base));
  let isStale = $derived(stored !== undefined && !isSameHistory(historyOf(stored), base));

  $effect(() => {
    void read(version);
  });
  $effect(() => {
    if (ready) writeCareerDraft(drafts, isEdited ? { edited: { rows, skills }, base } : null);
  });

  async function read(of: number): Promise<void> {
    trouble = '';
    try {
      const profile = await api.profile();
      if (of === version) show(profile, readCareerDraft(drafts));
    } catch (error) {
      trouble = saying(error);
    }
  }
  function show(profile: Profile, draft: CareerDraft | null = null): void {
    stored = profile;
    base = draft?.base ?? historyOf(profile);
    ({ rows, skills } = draft?.edited ?? historyOf(profile));
    next = Math.max(-1, ...rows.map((row) => row.key)) + 1;
    unread = profile.cv.unread.map((line) => line.text);
    confirmed = profile.cv.confirmed && !draft;
    errors = {};
    open = null;
    ready = true;
  }
  function discard(): void {
    if (stored) show(stored);
    if (confirmed) onconfirmed();
    trouble = '';
    list?.querySelector<HTMLElement>('.add')?.focus();
  }
  async function confirm(): Promise<void> {
    if (busy || !stored) return;
    busy = true;
    trouble = '';
    errors = {};
    const said = (text: string | null): string | null => text?.trim() || null;
    const stages = rows.map((row) => ({
      kind: row.kind,
      role: said(row.role),
      employer: said(row.employer),
      begun: said(row.begun),
      ended: said(row.ended),
    }));
    try {
      // A newer history is replaced only after the warning about it was shown.
      const result = await trySave(stored, { read: api.profile, valuesOf: historyOf }, (headers) =>
        api.tellCareer({ stages, skills: [...skills] }, headers),
      );
      if ('newer' in result) {
        stored = result.newer;
        return;
      }
      show(result.saved);
      announce(profileText.career.confirmed);
      onconfirmed();
    } catch (error) {
      await refuse(error);
    } finally {
      busy = false;
    }
  }
  // The first row that the server does not take is opened, with what it says beside the field.
  async function refuse(error: unknown): Promise<void> {
    const fields = error instanceof ApiError ? error.fields : [];
    errors = Object.fromEntries(fields.map(({ field, detail }) => [field, detail]));
    const at = Number(/^stages\[(\d+)\]/.exec(fields[0]?.field ?? '')?.[1] ?? NaN);
    open = rows[at]?.key ?? null;
    trouble = open === null ? saying(error) : t.errors.summary({ n: fields.length });
    await tick();
    list?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus();
  }
  async function edit(key: number): Promise<void> {
    open = key;
    confirmed = false;
    await tick();
    list?.querySelector<HTMLElement>('input')?.focus();
  }
  function add(): void {
    const row: Row = { key: next++, kind: 'work', role: '', employer: '', begun: '', ended: '' };
    rows.push(row);
    void edit(row.key);
  }
  async function close(key: number): Promise<void> {
    open = null;
    for (const row of rows) if (row.key === key) row.uncertain = [];
    await tick();
    list?.querySelector<HTMLElement>(`[data-row="${key}"] button`)?.focus();
  }
  async function remove(at: number): Promise<void> {
    rows.splice(at, 1);
    confirmed = false;
    announce(profileText.career.removed);
    await tick();
    const rest = list?.querySelectorAll<HTMLElement>('[data-row]');
    const near = rest?.[Math.min(at, rest.length - 1)]?.querySelector<HTMLElement>('button');
    (near ?? list?.querySelector<HTMLElement>('.add'))?.focus();
  }
  const named = (row: Stage): string =>
    [row.role, row.employer].filter(Boolean).join(', ') || profileText.career.unnamed;
  const span = (row: Stage): string => {
    if (!row.begun && !row.ended) return profileText.career.undated;
    if (!row.begun) return row.ended ?? '';
    return row.begun === row.ended ? row.begun : `${row.begun} – ${row.ended || profileText.facts.today}`;
  };
  function key(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || !(event.target instanceof HTMLInputElement)) return;
    event.preventDefault();
    if (open !== null) void close(open);
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -- keys of the fields within -->
<section
  class="stack"
  aria-label={profileText.career.title}
  bind:this={list}
  onkeydown={key}
>
  <p class="small soft" role="status">
    {#if !ready}{trouble ? '' : t.loading}
    {:else if confirmed}<span aria-hidden="true">✓</span> {profileText.career.confirmed}
    {:else if isEdited}{profileText.career.edited}
    {:else if rows.some((row) => row.uncertain?.length)}{profileText.career.uncertain}
    {:else if rows.length + skills.length === 0}{profileText.career.empty}
    {:else}{profileText.career.about}{/if}
  </p>
  {#if trouble}
    <Notice kind="bad" text={trouble}>
      {#if !ready}
        <button class="button" type="button" onclick={() => read(version)}>{t.retry}</button>
      {/if}
    </Notice>
  {/if}
  {#if ready}
    <ul>
      {#each rows as row, at (row.key)}
        <li data-row={row.key}>
          {#if open === row.key}
            <div class="stack fields">
              {#each PARTS as part (part)}
                {const name = $derived(`stages[${at}].${part}`)}
                <Field
                  {name}
                  label={profileText.career.parts[row.kind][part]}
                  about={part === 'ended' ? profileText.career.endedAbout : undefined}
                  error={errors[name]}
                >
                  {#snippet children(wiring)}
                    <input {...wiring} class="input" bind:value={row[part]} />
                  {/snippet}
                </Field>
              {/each}
              <label class="choice">
                <input
                  type="checkbox"
                  checked={row.kind === 'study'}
                  onchange={(event) => (row.kind = event.currentTarget.checked ? 'study' : 'work')}
                />
                {profileText.career.study}
              </label>
              <button class="button" type="button" onclick={() => close(row.key)}>
                {profileText.career.done}
              </button>
            </div>
          {:else}
            <div class="told">
              <span><strong>{row.role || '–'}</strong>{#if row.employer}, {row.employer}{/if}</span>
              <span class="small soft number">{span(row)}</span>
              {#if row.uncertain?.length}
                {const parts = $derived(row.uncertain.map((one) => profileText.career.doubts[row.kind][one]))}
                <span class="doubt"><Badge tone="warn">{profileText.career.check({ parts })}</Badge></span>
              {/if}
            </div>
            <div class="row">
              <button
                class="button quiet"
                type="button"
                aria-label={profileText.career.correctNamed({ name: named(row) })}
                onclick={() => edit(row.key)}>{profileText.career.correct}</button
              >
              <button
                class="button quiet"
                type="button"
                aria-label={profileText.career.removeNamed({ name: named(row) })}
                onclick={() => remove(at)}>{profileText.career.remove}</button
              >
            </div>
          {/if}
        </li>
      {/each}
    </ul>
    {#if unread.length > 0}
      <Notice kind="warn">
        {#each unread as line, at (at)}<p>{profileText.career.unread({ line })}</p>{/each}
      </Notice>
    {/if}
    {#if skills.length > 0}
      <div class="chips" role="group" aria-label={profileText.facts.skills}>
        {#each skills as skill, at (skill)}
          <button
            type="button"
            aria-label={profileText.career.removeNamed({ name: skill })}
            onclick={() => {
              skills.splice(at, 1);
              confirmed = false;
            }}>{skill} <span aria-hidden="true">×</span></button
          >
        {/each}
      </div>
    {/if}
    {#if isStale}<Notice kind="warn" text={profileText.career.stale} />{/if}
    <div class="row">
      {#if !confirmed}
        <button
          class={['button', { primary: !isStale }]}
          type="button"
          aria-disabled={busy}
          onclick={confirm}
        >
          {isStale ? profileText.career.keepMine : profileText.career.right}
        </button>
      {/if}
      {#if isStale}
        <button class="button primary" type="button" onclick={discard}>
          {profileText.career.useNewer}
        </button>
      {:else if isEdited}
        <DiscardButton label={profileText.career.discard} ondiscard={discard} />
      {/if}
      <button class="button add" type="button" onclick={add}>{profileText.career.add}</button>
    </div>
  {/if}
</section>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--s2);
    padding-block: var(--s2);
    border-block-end: 1px solid var(--line);
  }
  .told {
    flex: 1 1 14rem;
    display: grid;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .doubt > :global(.badge) {
    margin-block-start: var(--s1);
    white-space: normal;
  }
  .fields {
    flex: 1;
    min-width: 0;
    padding-block: var(--s2);
  }
  .chips {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }
  .chips button {
    min-height: var(--target);
    padding: 0.125rem 0.625rem;
    border: 1px solid var(--line);
    border-radius: 1rem;
    background: none;
    color: inherit;
    font: inherit;
    font-size: var(--small);
    cursor: pointer;
  }
  .chips button:hover {
    border-color: var(--edge);
  }
</style>
