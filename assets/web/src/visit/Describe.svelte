<!-- The separate, voluntary form on sex and ethnicity. It is read only when somebody opens it. -->
<script lang="ts">
  import { saying } from '../api/client.ts';
  import type { DemographicForm } from '../api/hiring.ts';
  import { visitApi } from '../interview/api/visit.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import Field from '../parts/Field.svelte';
  import Disclosure from '../ui/Disclosure.svelte';
  import { Form } from '../parts/form.svelte.ts';
  import FormTrouble from '../parts/FormTrouble.svelte';
  import Notice from '../parts/Notice.svelte';
  import { access, t, visit, surveyText } from '#messages';
  import { lookUp } from '../lib/names.ts';

  let { id }: { id: string } = $props();
  const s = visit.describe;
  const form = new Form();

  let open = $state(false);
  let asked = $state.raw<DemographicForm | null>(null);
  // By question; empty: no answer.
  let answers = $state({ sex: '', ethnicity: '' });
  let trouble = $state('');
  let saved = $state(false);

  $effect(() => {
    if (open && !asked) void read();
  });

  function take(found: DemographicForm): void {
    asked = found;
    answers = { sex: found.answers.sex ?? '', ethnicity: found.answers.ethnicity ?? '' };
  }
  async function read(): Promise<void> {
    trouble = '';
    try {
      take(await visitApi.demographics(id));
    } catch (error) {
      trouble = saying(error);
    }
  }
  async function save(): Promise<void> {
    const { sex, ethnicity } = answers;
    take(await visitApi.describe(id, { sex: sex || null, ethnicity: ethnicity || null }));
    saved = true;
    announce(s.saved);
  }
</script>

<Disclosure heading title={s.title} hint={s.hint} bind:open>
  <p>{s.about}</p>
  {#if trouble}
    <Notice kind="bad" text={trouble}>
      <button class="button" type="button" onclick={read}>{t.retry}</button>
    </Notice>
  {:else if !asked}
    <p class="soft" role="status">{t.loading}</p>
  {:else}
    <form
      class="stack"
      novalidate
      onchange={() => (saved = false)}
      onsubmit={(event) => form.submit(event, {}, save)}
    >
      <FormTrouble {form} />
      {#if asked.answers_hidden}<Notice kind="info" text={access.answersHidden} />{/if}
      {#each asked.questions as question (question.id)}
        <Field name={question.id} label={surveyText.topics[question.id]} error={form.errors[question.id]} optional>
          {#snippet children(wiring)}
            <select {...wiring} class="input" bind:value={answers[question.id]}>
              <option value="">{s.none}</option>
              {#each question.options as option (option.id)}
                <option value={option.id}>{lookUp(surveyText.options, option.id) ?? option.label}</option>
              {/each}
            </select>
          {/snippet}
        </Field>
      {/each}
      <div class="row">
        <button class="button" type="submit" aria-disabled={form.busy}
          >{form.busy ? s.saving : s.save}</button
        >
        {#if saved}<span class="small soft">{s.saved}</span>{/if}
      </div>
      <p class="small soft">{surveyText.purpose}</p>
    </form>
  {/if}
</Disclosure>
