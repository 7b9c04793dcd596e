<!-- Shows who is free for an interview, and fills its vacancies one after the other. -->
<script lang="ts">
  import { staffing } from '../../shared/api/staffing.ts';
  import type { TodayInterview } from '../../shared/api/today.ts';
  import { nearTime } from '../../shared/rounds/times.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import { staffingText, todayText } from '#messages';
  import Button from '../../ui/Button.svelte';
  import FormDialog from '../../ui/FormDialog.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import SearchField from '../../ui/SearchField.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import StatusBadge from '../../shared/staffing/StatusBadge.svelte';
  import { matcher } from '../../lib/search.ts';

  interface Props {
    interview: TodayInterview;
    // The candidate's.
    name: string;
    onedit: () => void;
    onclose: () => void;
  }
  let { interview, name, onedit, onclose }: Props = $props();
  const s = staffingText.substitute;
  const NO_ONE = 'none';
  // A longer list scrolls, and gets a search.
  const ROWS = 7;
  const form = new Form();
  const panel = new Resource(() => staffing.substitutes(interview.interview_id));
  let search = $state('');
  let vacancy = $derived(panel.value?.vacancies[0]);
  let all = $derived(panel.value?.substitutes ?? []);
  let chosen = $derived(all.find(({ status }) => status === 'free')?.person.id ?? '');
  let isFound = $derived(matcher(search));
  let shown = $derived(all.filter(({ person }) => isFound(person.display_name)));
  let joins = $derived(shown.find(({ person }) => person.id === chosen)?.person);
  let { at, minutes, title, round } = $derived(interview);
  let facts = $derived([
    at && nearTime(at),
    minutes && todayText.minutes({ n: minutes }),
    title,
    round,
  ]);

  async function run(): Promise<void> {
    if (!vacancy) return onclose();
    const done = joins ? s.joined({ name: joins.display_name, candidate: name }) : s.removed;
    const body = { leaves: vacancy.person?.id ?? null, joins: joins?.id ?? null };
    const next = await staffing.substitute(interview.interview_id, body);
    if (next.vacancies.length > 0) panel.value = next;
    else onclose();
    toast.show(done);
  }
</script>

{#snippet radio(value: string)}
  <input
    type="radio"
    name="joins"
    {value}
    checked={chosen === value}
    onchange={() => (chosen = value)}
  />
{/snippet}

<FormDialog
  title={vacancy?.person ? s.title({ name: vacancy.person.display_name }) : s.titleUnnamed}
  action={chosen === NO_ONE ? s.remove : s.action}
  {form}
  checks={{ joins: vacancy && !joins && chosen !== NO_ONE ? s.choose : undefined }}
  {run}
  {onclose}
>
  <div>
    <p><strong>{s.interview({ name })}</strong></p>
    <p class="small soft">{facts.filter(Boolean).join('\u00a0· ')}</p>
  </div>
  <Loaded resource={panel}>
    {#snippet children({ attending, more })}
      {#if vacancy}
        {#if all.length > ROWS}
          <!-- Enter would submit the form around it. -->
          <div
            role="presentation"
            onkeydown={(event) => event.key === 'Enter' && event.preventDefault()}
          >
            <SearchField label={s.search} placeholder={s.search} bind:value={search} />
          </div>
        {/if}
        <div role="radiogroup" aria-label={s.legend}>
          <div class="list">
            {#each shown as { person, status, knows_position } (person.id)}
              <label class="choice">
                {@render radio(person.id)}
                <span>
                  <bdi>{person.display_name}</bdi>
                  {#if knows_position}<small class="small soft">{s.knowsPosition}</small>{/if}
                </span>
                <StatusBadge {status} />
              </label>
            {:else}
              <p class="soft" role="status">{all.length > 0 ? s.noMatch : s.none}</p>
            {/each}
          </div>
          {#if attending.length > 0}
            <label class="choice">
              {@render radio(NO_ONE)}
              {s.without({ names: attending.map((one) => one.display_name) })}
            </label>
          {/if}
        </div>
        {#if form.errors['joins']}<p class="small error" role="alert">
            {form.errors['joins']}
          </p>{/if}
        <p class="small soft">{s.stays} {more ? s.more : ''}</p>
      {:else}
        <p>{s.complete}</p>
      {/if}
    {/snippet}
  </Loaded>
  {#snippet secondary()}<Button variant="quiet" onclick={onedit}>{s.edit}</Button>{/snippet}
</FormDialog>

<style>
  .list {
    max-height: 18rem;
    overflow-y: auto;
  }
  label {
    padding: var(--s2);
    border-block-start: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  label:has(:global(:checked)) {
    background: var(--sunken);
  }
  small {
    display: block;
  }
  .error {
    color: var(--bad);
  }
</style>
