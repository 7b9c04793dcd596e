<!-- What a kit consists of: what the job needs, with what can be seen at each of five levels; and what is
     asked, in this order. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { announce } from '../parts/announce.svelte.ts';
  import Field from '../parts/Field.svelte';
  import Modal from '../parts/Modal.svelte';
  import { t } from '../strings.ts';
  import { kits as s } from '../strings/kits.ts';
  import {
    type CompetencyEdit,
    type KitEdit,
    LEVELS,
    newCompetency,
    newQuestion,
    type QuestionEdit,
    shift,
    short,
    time,
  } from './edit.ts';
  import Item from './Item.svelte';
  import QuestionCode from './QuestionCode.svelte';

  interface Props {
    kit: KitEdit;
    // By places in the kit, such as `questions[0].text`.
    errors: Readonly<Record<string, string>>;
  }
  let { kit = $bindable(), errors }: Props = $props();
  type List = 'competencies' | 'questions';
  type Words = 'about' | 'text' | 'looks_for' | 'probes' | RubricField;
  type RubricField = 'follow_ups' | 'example' | 'reference' | 'red_flags';
  const uid = $props.id();
  let removing = $state.raw<{ list: List; key: string; name: string } | null>(null);
  let adders = $state<Partial<Record<List, HTMLButtonElement>>>({});
  let total = $derived(time(kit.questions));

  const asking = (key: string): number =>
    kit.questions.filter((one) => one.competency === key).length;
  const competencyName = (one: CompetencyEdit, at: number): string =>
    one.name.trim() || s.competencyN(at + 1);
  function noteOn(one: QuestionEdit): string {
    const competency = kit.competencies.find(({ key }) => key === one.competency)?.name.trim();
    const minutes = one.minutes ? s.edit.minutes(one.minutes) : '';
    return [competency, minutes].filter((part) => part).join(', ');
  }

  async function add(list: List): Promise<void> {
    const isQuestion = list === 'questions';
    const count = isQuestion
      ? kit.questions.push(newQuestion())
      : kit.competencies.push(newCompetency());
    await tick();
    const place = `${list}[${count - 1}].${isQuestion ? 'text' : 'name'}`;
    (adders[list]?.form?.elements.namedItem(place) as HTMLElement | null | undefined)?.focus();
  }
  // Where nothing was written, there is nothing to ask about.
  function ask(list: List, key: string, name: string, written: readonly string[]): void {
    removing = { list, key, name };
    if (asking(key) === 0 && written.every((text) => text.trim() === '')) void remove();
  }
  async function remove(): Promise<void> {
    if (!removing) return;
    const { list, key, name } = removing;
    removing = null;
    kit.competencies = kit.competencies.filter((one) => one.key !== key);
    kit.questions = kit.questions.filter((one) => one.key !== key);
    for (const question of kit.questions) {
      if (question.competency === key) question.competency = '';
    }
    announce(s.edit.removed(name));
    await tick();
    adders[list]?.focus();
  }
</script>

{#snippet words(
  place: string,
  name: Words,
  part: { [K in Words]?: string },
  rows: number,
  about?: string,
  optional = false,
)}
  <Field
    name="{place}.{name}"
    label={s.fields[name]}
    {...about ? { about } : {}}
    error={errors[`${place}.${name}`]}
    {optional}
  >
    {#snippet children(wiring)}
      <textarea {...wiring} class="input" {rows} bind:value={part[name]}></textarea>
    {/snippet}
  </Field>
{/snippet}

{#snippet end(list: List, label: string)}
  {#if errors[list]}<p class="bad small">{errors[list]}</p>{/if}
  <p>
    <button class="button" type="button" name={list} bind:this={adders[list]} onclick={() => add(list)}
      >{label}</button
    >
  </p>
{/snippet}

<section class="stack" aria-labelledby="competencies-{uid}">
  <div class="stack tight">
    <h2 id="competencies-{uid}">{s.fields.competencies}</h2>
    <p class="soft">
      {kit.competencies.length === 0 ? s.edit.competenciesEmpty : s.edit.competenciesAbout}
    </p>
  </div>
  {#if kit.competencies.length > 0}
    <ol class="stack">
      {#each kit.competencies as one, at (one.key)}
        {@const place = `competencies[${at}]`}
        {@const name = competencyName(one, at)}
        <Item
          bind:open={one.open}
          {name}
          note={s.edit.asked(asking(one.key))}
          {at}
          of={kit.competencies.length}
          onmove={(by) => shift(kit.competencies, at, by)}
          onremove={() => ask('competencies', one.key, name, [one.name, one.about, ...one.anchors])}
        >
          <Field name="{place}.name" label={s.fields.name} error={errors[`${place}.name`]}>
            {#snippet children(wiring)}
              <input {...wiring} class="input" autocomplete="off" bind:value={one.name} />
            {/snippet}
          </Field>
          {@render words(place, 'about', one, 2, s.edit.aboutAbout)}
          <fieldset class="stack">
            <legend>{s.edit.anchorsTitle}</legend>
            {#if errors[`${place}.anchors`]}
              <p class="bad small">{errors[`${place}.anchors`]}</p>
            {/if}
            {#each LEVELS as level (level)}
              {@const anchor = `${place}.anchors[${level}]`}
              <Field name={anchor} label={s.level(level)} error={errors[anchor]}>
                {#snippet children(wiring)}
                  <textarea {...wiring} class="input" rows="2" bind:value={one.anchors[level]}
                  ></textarea>
                {/snippet}
              </Field>
            {/each}
          </fieldset>
        </Item>
      {/each}
    </ol>
  {/if}
  {@render end('competencies', s.edit.addCompetency)}
</section>

<section class="stack" aria-labelledby="questions-{uid}">
  <div class="row apart">
    <h2 id="questions-{uid}">{s.fields.questions}</h2>
    <p class="soft number">
      {#if kit.questions.length === 0}
        {s.edit.questionsEmpty}
      {:else}
        {total.minutes > 0 ? s.edit.total(total.minutes, total.without) : s.edit.noTime}
      {/if}
    </p>
  </div>
  {#if kit.questions.length > 0}
    <ol class="stack">
      {#each kit.questions as one, at (one.key)}
        {@const place = `questions[${at}]`}
        {@const name = short(one.text) || s.questionN(at + 1)}
        {@const written = [one.text, one.looks_for, one.probes]}
        <Item
          bind:open={one.open}
          {name}
          note={noteOn(one)}
          {at}
          of={kit.questions.length}
          onmove={(by) => shift(kit.questions, at, by)}
          onremove={() => ask('questions', one.key, name, [...written, ...Object.keys(one.code)])}
        >
          {@render words(place, 'text', one, 3)}
          <div class="pair">
            <Field
              name="{place}.competency"
              label={s.fields.competency}
              error={errors[`${place}.competency`]}
            >
              {#snippet children(wiring)}
                <select {...wiring} class="input" bind:value={one.competency}>
                  <option value="">{s.edit.choose}</option>
                  {#each kit.competencies as competency, n (competency.key)}
                    <option value={competency.key}>{competencyName(competency, n)}</option>
                  {/each}
                </select>
              {/snippet}
            </Field>
            <Field
              name="{place}.minutes"
              label={s.fields.minutes}
              error={errors[`${place}.minutes`]}
              optional
            >
              {#snippet children(wiring)}
                <input
                  {...wiring}
                  class="input number"
                  type="number"
                  inputmode="numeric"
                  min="1"
                  step="1"
                  bind:value={one.minutes}
                />
              {/snippet}
            </Field>
          </div>
          <Field name="{place}.asks" label={s.fields.asks} error={errors[`${place}.asks`]}>
            {#snippet children(wiring)}
              <select {...wiring} class="input" bind:value={one.asks}>
                <option value="">{s.edit.readAsks}</option>
                {#each Object.entries(s.asks) as [kind, label] (kind)}
                  <option value={kind}>{label}</option>
                {/each}
              </select>
            {/snippet}
          </Field>
          {@render words(place, 'looks_for', one, 4, s.edit.pointsAbout, true)}
          {@render words(place, 'follow_ups', one, 4, s.edit.followUpsAbout, true)}
          {@render words(place, 'example', one, 4, s.edit.exampleAbout, true)}
          {@render words(place, 'reference', one, 2, s.edit.referenceAbout, true)}
          {@render words(place, 'red_flags', one, 2, s.edit.redFlagsAbout, true)}
          {@render words(place, 'probes', one, 3, s.edit.probesAbout, true)}
          <QuestionCode code={one.code} {place} {errors} onchange={(code) => (one.code = code)} />
        </Item>
      {/each}
    </ol>
  {/if}
  {@render end('questions', s.edit.addQuestion)}
</section>

<Modal
  bind:open={() => removing !== null, () => (removing = null)}
  title={removing ? s.edit.removeTitle(removing.name) : ''}
>
  {#if removing?.list === 'questions'}<p>{s.edit.removeQuestion}</p>
  {:else if removing}<p>{s.edit.removeCompetency(asking(removing.key))}</p>{/if}
  {#snippet acts()}
    <button class="button" type="button" onclick={() => (removing = null)}>{t.cancel}</button>
    <button class="button danger" type="button" onclick={remove}
      >{removing?.list === 'competencies' ? s.edit.removeNamed(removing.name) : s.edit.remove}</button
    >
  {/snippet}
</Modal>

<style>
  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0;
    margin-block-end: var(--s3);
    font-weight: 650;
  }
  .pair {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 10rem;
    gap: var(--s4);
    align-items: start;
  }
  .bad {
    color: var(--bad);
    font-weight: 530;
  }
  @media (max-width: 30rem) {
    .pair {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
