<!-- The kit editor: questions under their competencies, beside the library. It saves a draft as
     the user types, and publishes the kit, with its position if one is waiting. -->
<script lang="ts">
  import { onDestroy, tick, untrack } from 'svelte';
  import { saying } from '../../../api/client.ts';
  import type { KitText, WholeKit } from '../../../api/hiring.ts';
  import { closed, opened } from '../../../kits/edit.ts';
  import Meanwhile from '../../../kits/Meanwhile.svelte';
  import { nearest, partAt } from '../../../kits/places.ts';
  import PublishDialog from '../../../kits/PublishDialog.svelte';
  import { Saver } from '../../../kits/saver.svelte.ts';
  import Versions from '../../../kits/Versions.svelte';
  import WrongList from '../../../kits/WrongList.svelte';
  import { Draft } from '../../../lib/draft.svelte.ts';
  import { wordError } from '../../../lib/errorWording.ts';
  import { decides } from '../../../lib/roles.ts';
  import { Drafts } from '../../../lib/storage.ts';
  import { announce } from '../../../parts/announce.svelte.ts';
  import Notice from '../../../parts/Notice.svelte';
  import PageHead from '../../../parts/PageHead.svelte';
  import { go } from '../../../router.svelte.ts';
  import { session } from '../../../session.svelte.ts';
  import { editorText, kits as s, openingText, t } from '#messages';
  import RoleChoice from '../../../shared/kits/RoleChoice.svelte';
  import ActionMenu from '../../../ui/ActionMenu.svelte';
  import Button from '../../../ui/Button.svelte';
  import Confirm from '../../../ui/Confirm.svelte';
  import Disclosure from '../../../ui/Disclosure.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { loadStored, publishKit, type Stored, type Tagged } from '../api.ts';
  import { isStale } from '../../../lib/api/versions.ts';
  import Conflict from '../Conflict.svelte';
  import { minutesOf } from '../../../shared/kits/minutes.ts';
  import OutdatedPositions from '../OutdatedPositions.svelte';
  import { planOf } from '../position/plan.ts';
  import PublishPosition from '../position/PublishPosition.svelte';
  import AddQuestions from './AddQuestions.svelte';
  import CompetencyGroup from './CompetencyGroup.svelte';
  import { Editing } from './editing.svelte.ts';
  import EditorLayout from './EditorLayout.svelte';
  import KitDetails from './KitDetails.svelte';
  import Library from './Library.svelte';
  import QuestionRow from './QuestionRow.svelte';
  import { questionsOf } from './structure.ts';

  let props: { id: string; stored: Stored } = $props();
  const { id, stored } = untrack(() => ({ ...props }));
  const plan = planOf(id).read();
  const typed = new Draft(`kit-questions.${id}`);
  const initial = opened({ ...(stored.draft?.kit ?? stored.published), id });
  const saver = new Saver(closed(initial), stored, new Drafts(id), `kit.${session.me?.id ?? ''}`);
  const editing = new Editing(saver.resumed ? opened(saver.resumed) : initial, plan);

  let version = $state(stored.published?.version ?? 0);
  let form = $state<HTMLFormElement>();
  let input = $state<{ submit: () => Promise<boolean> }>();
  // Errors appear only after an attempt to publish.
  let showsErrors = $state(false);
  let showsDetails = $state(!initial.title);
  let publishing = $state(false);
  let discarding = $state(false);
  let problem = $state('');

  let kit = $derived(editing.kit);
  let text = $derived(closed(kit));
  let name = $derived(text.title || s.untitled);
  let unassigned = $derived(questionsOf(kit, ''));
  // An empty role follows the title, and the first question brings a competency.
  let wrong = $derived(
    (saver.draft?.wrong ?? []).filter(
      ({ field }) =>
        (field !== 'role' || kit.role.trim()) &&
        (field !== 'competencies' || kit.questions.length > 0),
    ),
  );
  let errors = $derived<Record<string, string>>(
    Object.fromEntries(showsErrors ? wrong.map((one) => [one.field, wordError(one)]) : []),
  );
  let isUnsaved = $derived(saver.saving !== 'clean' && saver.saving !== 'saved');
  let isPublished = $derived(version > 0 && !saver.draft && !isUnsaved);
  let status = $derived.by(() => {
    if (version === 0) return plan ? editorText.drafted : editorText.draft;
    return saver.draft ? s.edit.versionAndDraft({ n: version }) : s.edit.version({ n: version });
  });
  let actions = $derived([
    { label: editorText.rename, run: () => void showField('title') },
    ...(saver.draft ? [{ label: s.drop.act, danger: true, run: () => (discarding = true) }] : []),
  ]);

  $effect(() => {
    const current = text;
    untrack(() => saver.offer(current));
  });
  onDestroy(() => void saver.leave());

  async function showField(path: string): Promise<void> {
    const part = partAt(path);
    const item = part && kit[part.list][part.at];
    if (item) item.open = true;
    else if (path !== 'questions' && path !== 'competencies') showsDetails = true;
    await tick();
    const fields = [...(form?.querySelectorAll<HTMLInputElement>('[name]') ?? [])];
    const found = nearest(
      path,
      fields.map((field) => field.name),
    );
    fields.find((field) => field.name === found)?.focus();
  }

  async function setRole(roleId: string): Promise<void> {
    const choices = await editing.setRole(roleId);
    if (plan) Object.assign(plan, { roleId, choices });

    // Another tab may have created the position since.
    const current = planOf(id).read();
    if (current) planOf(id).write({ ...current, roleId, choices });
  }

  async function review(): Promise<void> {
    if (!(await input?.submit())) return;
    await tick();
    if (!(await saver.save())) return;
    const [first] = wrong;
    showsErrors = first !== undefined;
    publishing = !first;
    if (!first) return;
    announce(s.lacks.count({ n: wrong.length }));
    await showField(first.field);
  }

  function restart(published: WholeKit, tag: Stored['tag']): void {
    version = published.version;
    showsErrors = false;
    editing.load(opened(published));
    saver.reset(text, tag);
  }

  function onpublished(published: Tagged<WholeKit>): void {
    restart(published, published.tag);
    toast.show(s.publish.done({ version: published.version }));
    problem = (published.warnings ?? []).map(wordError).join(' ');
  }

  async function publishForPosition(): Promise<void> {
    if (isPublished) return;
    try {
      const isNew = !(await loadStored(id)).published;
      const published = await publishKit(text, isNew, saver.tag);
      restart(published, published.tag);
    } catch (error) {
      if (isStale(error)) await saver.refresh();
      if (saver.conflict) publishing = false;
      throw error;
    }
  }

  function onresolve(chosen: KitText): void {
    version = saver.conflict?.published?.version ?? 0;
    editing.load(opened(chosen));
    saver.resolve(text);
  }

  async function discard(): Promise<void> {
    problem = '';
    try {
      await saver.drop();
      const { published, draft, tag } = await loadStored(id);
      typed.text = '';
      announce(s.drop.done);
      // If a colleague has begun a new draft already, the next save finds it.
      if (published) return restart(published, draft ? null : tag);
      saver.reset(text, null);
      planOf(id).write(null);
      go('/kits', { replace: true });
    } catch (error) {
      if (isStale(error)) await saver.refresh().catch(() => undefined);
      if (!saver.conflict) problem = saying(error);
      saver.offer(text);
    }
  }
</script>

<svelte:window
  onbeforeunload={(event) => isUnsaved && event.preventDefault()}
  onpagehide={() => isUnsaved && saver.suspend()}
/>

<EditorLayout>
  {#snippet head()}
    {const size = $derived(
      editorText.size({ n: kit.questions.length, minutes: minutesOf(kit.questions) }),
    )}
    <PageHead title={name} about="{size} · {status}" back={{ href: '/kits', label: s.all }}>
      <p class="small soft" role="status" data-save={saver.saving}>{s.saving[saver.saving]}</p>
      <ActionMenu name={s.list.moreFor({ title: name })} {actions} />
      {#if isPublished && !plan}
        {#if decides(session.me?.role)}
          <Button variant="primary" href="/positions?new={id}">{s.publish.next}</Button>
        {/if}
      {:else if !saver.conflict}
        <Button variant="primary" onclick={review}>{s.publish.act}</Button>
      {/if}
    </PageHead>
  {/snippet}

  {#if problem}<Notice kind="bad" text={problem} />{/if}
  {#if version > 1 && decides(session.me?.role)}<OutdatedPositions kit={id} {version} />{/if}
  <Meanwhile {saver} {text} ontake={(other) => editing.load(opened({ ...other.kit, id }))} />
  <div class="stack tight">
    {#if plan?.screen && editing.suggestions.value?.role}
      <RoleChoice role={editing.suggestions.value.role} change={setRole} />
    {/if}
    <p class="small soft">{editorText.canBePractised}</p>
  </div>
  {#if plan?.screen && plan.ad.trim() && editing.language === 'en' && editing.suggestions.value?.questions.every((one) => one.ad_lines.length === 0)}
    <Notice kind="warn" text={openingText.unmatched} />
  {/if}
  <form class="stack" novalidate bind:this={form} onsubmit={(event) => event.preventDefault()}>
    {#if unassigned.length > 0}
      <h2>{editorText.unassigned}</h2>
      <ol>
        {#each unassigned as question (question.key)}<QuestionRow
            {editing}
            {question}
            {errors}
          />{/each}
      </ol>
    {/if}
    {#each kit.competencies as competency (competency.key)}
      <CompetencyGroup
        {editing}
        {competency}
        {errors}
        isScreen={competency.id !== '' && competency.id === plan?.screen}
      />
    {/each}
    <AddQuestions bind:this={input} {editing} {typed} />
    {#if showsErrors && wrong.length > 0}
      <Notice kind="warn">
        <div>
          <h2>{s.lacks.title}</h2>
          <WrongList items={wrong} onpick={showField} />
        </div>
      </Notice>
    {/if}
    <Disclosure heading title={editorText.details} bind:open={showsDetails}>
      <KitDetails bind:kit={editing.kit} {errors} />
    </Disclosure>
  </form>
  {#if version > 0}
    {#key version}<Versions {id} />{/key}
  {/if}

  {#snippet alert()}
    {#if saver.conflict}
      <Conflict conflict={saver.conflict} {text} {onresolve} />
    {:else if saver.saving === 'failed'}
      <Notice kind="bad" text={saver.trouble}>
        <Button onclick={() => saver.save()}>{t.retry}</Button>
      </Notice>
    {/if}
  {/snippet}
  {#snippet side()}<Library {editing} />{/snippet}
</EditorLayout>

{#if !plan}
  <PublishDialog bind:open={publishing} {text} {saver} {onpublished} />
{:else if publishing}
  <PublishPosition
    kit={text}
    {plan}
    publishKit={publishForPosition}
    onclose={() => (publishing = false)}
  />
{/if}
{#if discarding}
  <Confirm
    danger
    title={s.drop.title({ name })}
    text={version > 0 ? s.drop.back({ version }) : s.drop.whole}
    action={s.drop.act}
    run={discard}
    onclose={() => (discarding = false)}
  />
{/if}
