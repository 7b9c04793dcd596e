<!-- A question's fields. Those that most kits leave empty are folded. -->
<script lang="ts">
  import Field from '../../../parts/Field.svelte';
  import { kits as s } from '#messages';
  import Disclosure from '../../../ui/Disclosure.svelte';
  import Select from '../../../ui/Select.svelte';
  import TextField from '../../../ui/TextField.svelte';
  import type { QuestionEdit } from '../../../kits/edit.ts';
  import { carried } from '../essential.ts';
  import EssentialPoints from './EssentialPoints.svelte';
  import QuestionCode from '../QuestionCode.svelte';

  interface Props {
    question: QuestionEdit;
    competencies: readonly { value: string; label: string }[];
    path: string;
    errors: Readonly<Record<string, string>>;
    onassign: (competency: string) => void;
  }
  let { question = $bindable(), competencies, path, errors, onassign }: Props = $props();
  const FOLDED = ['red_flags', 'follow_ups', 'example', 'reference'] as const;
  const TYPES = Object.entries({ '': s.edit.readAsks, ...s.asks }).map(([value, label]) => ({
    value: value as QuestionEdit['asks'],
    label,
  }));
  let open = $state(false);

  // An error in one line of a list, such as `probes[2]`, belongs to the list's field.
  function field(key: keyof typeof s.fields) {
    const name = `${path}.${key}`;
    const error = Object.entries(errors).find(([at]) => at.startsWith(name))?.[1];
    return { name, label: s.fields[key], error };
  }
  function setKeyPoints(text: string): void {
    question.essential = carried(question.essential, question.looks_for, text);
    question.looks_for = text;
  }
  $effect(() => {
    if ([...FOLDED, 'asks' as const].some((key) => field(key).error)) open = true;
  });
</script>

{#snippet area(key: keyof typeof s.edit.hints)}
  <TextField {...field(key)} rows={4} placeholder={s.edit.hints[key]} bind:value={question[key]} />
{/snippet}

<TextField {...field('text')} rows={2} bind:value={question.text} />
<div class="pair">
  <Select
    {...field('competency')}
    options={question.competency
      ? competencies
      : [{ value: '', label: s.edit.choose }, ...competencies]}
    bind:value={() => question.competency, onassign}
  />
  <Field {...field('minutes')}>
    {#snippet children(wiring)}
      <input {...wiring} class="input" type="number" min="1" bind:value={question.minutes} />
    {/snippet}
  </Field>
</div>
<TextField
  {...field('looks_for')}
  rows={4}
  placeholder={s.edit.hints.looks_for}
  bind:value={() => question.looks_for, setKeyPoints}
/>
{@render area('probes')}
<div>
  <EssentialPoints keyPoints={question.looks_for} bind:marks={question.essential} />
  <Disclosure title={s.edit.more} bind:open>
    {#each FOLDED as key (key)}{@render area(key)}{/each}
    <Select {...field('asks')} options={TYPES} bind:value={question.asks} />
  </Disclosure>
  <QuestionCode
    code={question.code}
    place={path}
    {errors}
    onchange={(code) => (question.code = code)}
  />
</div>

<style>
  .pair {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 6rem;
    gap: var(--s4);
  }
</style>
