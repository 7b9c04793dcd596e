<!-- The form for a candidate's details. It sends only what was changed. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { type Candidate, type CandidateDetails, candidates } from '../api/candidates.ts';
  import { api } from '../api/admin.ts';
  import Field from '../parts/Field.svelte';
  import { address, Form, needed } from '../parts/form.svelte.ts';
  import FormTrouble from '../parts/FormTrouble.svelte';
  import { candidateText } from '../strings/candidates.ts';
  import { t } from '../strings.ts';

  interface Props {
    candidate: Candidate;
    details: CandidateDetails;
    onclose: (saved: boolean) => void;
  }
  let { candidate = $bindable(), details, onclose }: Props = $props();
  const s = candidateText.details;
  const form = new Form();
  type Line = 'display_name' | 'email' | 'phone' | 'location' | 'source';

  const before = untrack(() => ({
    display_name: candidate.display_name,
    email: candidate.email ?? '',
    phone: details.phone ?? '',
    location: details.location ?? '',
    source: details.source ?? '',
    links: details.links.join('\n'),
    other: details.other,
  }));
  let typed = $state(structuredClone(before));

  const changed = (names: Line[]): Partial<Record<Line, string>> =>
    Object.fromEntries(names.filter((n) => typed[n] !== before[n]).map((n) => [n, typed[n]]));

  async function save(): Promise<void> {
    const hasOther = typed.other.some(({ value }, n) => value !== before.other[n]?.value);
    // The details go first, because a new address sends an email.
    candidate = await candidates.update(candidate, {
      ...changed(['phone', 'location', 'source']),
      ...(typed.links !== before.links && { links: typed.links.split('\n') }),
      ...(hasOther && { other: typed.other }),
    });
    const correction = changed(['display_name', 'email']);
    if (Object.keys(correction).length > 0) {
      await api.changePerson(candidate.id, correction);
      candidate = await candidates.show(candidate);
    }
    onclose(true);
  }

  function submit(event: SubmitEvent): void {
    const checks = { display_name: needed(typed.display_name), email: address(typed.email) };
    void form.submit(event, candidate.may_correct ? checks : {}, save);
  }
</script>

{#snippet line(name: Line, label: string, type: string, about = '')}
  <Field {name} {label} {about} error={form.errors[name]}>
    {#snippet children(wiring)}
      <input {...wiring} class="input" {type} autocomplete="off" bind:value={typed[name]} />
    {/snippet}
  </Field>
{/snippet}

<form class="stack" novalidate onsubmit={submit}>
  <FormTrouble {form} />
  {#if candidate.may_correct}
    {@render line('display_name', s.name, 'text')}
    {@render line('email', s.email, 'email', s.emailAbout)}
  {:else}
    <p class="small soft">{s.locked}</p>
  {/if}
  {@render line('phone', s.phone, 'tel')}
  {@render line('location', s.location, 'text')}
  {@render line('source', s.source, 'text', s.sourceAbout)}
  <Field name="links" label={s.links} about={s.linksAbout} error={form.errors['links']}>
    {#snippet children(wiring)}
      <textarea {...wiring} class="input" rows="2" bind:value={typed.links}></textarea>
    {/snippet}
  </Field>
  {#if typed.other.length > 0}
    <details>
      <summary>{s.other}</summary>
      <div class="stack">
        <p class="small soft">{s.otherAbout}</p>
        {#each typed.other as field, n (n)}
          <Field name="other-{n}" label={field.label}>
            {#snippet children(wiring)}
              <textarea {...wiring} class="input" rows="1" bind:value={field.value}></textarea>
            {/snippet}
          </Field>
        {/each}
      </div>
    </details>
  {/if}
  <div class="row">
    <button class="button primary" type="submit" aria-disabled={form.busy}>
      {form.busy ? s.saving : s.save}
    </button>
    <button class="button" type="button" onclick={() => onclose(false)}>{t.cancel}</button>
  </div>
</form>
