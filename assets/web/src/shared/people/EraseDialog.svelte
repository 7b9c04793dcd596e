<!-- Confirms an erasure. It cannot be undone, so the account's email address must be typed. -->
<script lang="ts" module>
  export interface ErasureChoice {
    class_rows?: boolean;
  }
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import { http } from '../../lib/api/http.ts';
  import { list } from '../../formats.ts';
  import Notice from '../../parts/Notice.svelte';
  import { Form } from '../../parts/form.svelte.ts';
  import { accountText } from '#messages';
  import Checkbox from '../../ui/Checkbox.svelte';
  import FormDialog from '../../ui/FormDialog.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import TextField from '../../ui/TextField.svelte';
  import LastCoachNotice from './LastCoachNotice.svelte';

  interface Props {
    /** The id of the person, unless they erase themselves. */
    person?: string;
    title: string;
    about: string;
    lists: readonly { title: string; points: readonly string[] }[];
    email: string;
    action: string;
    /** Gets the query of the request. */
    run: (choice: ErasureChoice) => Promise<void>;
    onclose: () => void;
    children?: Snippet;
  }
  let { person, about, lists, email, action, run, children, ...dialog }: Props = $props();
  const s = accountText.data;
  const form = new Form();
  const preview = new Resource(() =>
    person ? http.get('/people/{id}/erasure', { path: { id: person } }) : http.get('/me/erasure'),
  );
  let typed = $state('');
  let erasesRows = $state(false);
  let mismatch = $derived(
    typed.trim().toLowerCase() === email ? undefined : s.typeWrong({ email }),
  );
</script>

<FormDialog
  {...dialog}
  danger
  action={form.busy ? s.erasing : action}
  {form}
  run={() => run(erasesRows ? { class_rows: true } : {})}
  checks={{ typed: mismatch }}
>
  <p>{about}</p>
  {#if preview.problem}<Notice kind="bad" text={preview.problem} />{/if}
  {#if preview.value?.only_coach_of}<LastCoachNotice groups={preview.value.only_coach_of} />{/if}
  {#if person && preview.value?.has_other_record}<Notice text={s.otherRecord} />{/if}
  {#if preview.value?.has_duplicate}<Notice kind="warn" text={s.duplicate} />{/if}
  {#if preview.value?.has_other_name}
    <Notice text={person ? s.otherNameAdmin : s.otherName} />
  {/if}
  {#if preview.value?.class_lists}
    <Notice kind="warn" text={s.classRowStays({ groups: list(preview.value.class_lists) })}>
      {#if person}<Checkbox label={s.classRowTheirs} bind:checked={erasesRows} />{/if}
    </Notice>
  {/if}
  {#if preview.value?.lacks_class_row}
    <Notice text={s.classRowUnmatched} />
  {:else if preview.value?.has_typed_address && !preview.value.class_lists}
    <Notice text={s.typedAddress} />
  {/if}
  {#if preview.value?.uncertain_lines}
    <Notice kind="warn" text={s.uncertainLines({ count: preview.value.uncertain_lines })} />
  {/if}
  {#if preview.value?.open_applications.length}
    <div class="stack tight">
      <h3>{s.openApplications}</h3>
      <ul class="bullets">
        {#each preview.value.open_applications as title, n (n)}<li>{title}</li>{/each}
      </ul>
    </div>
  {/if}
  {#each lists as { title, points } (title)}
    <div class="stack tight">
      <h3>{title}</h3>
      <ul class="bullets small soft">
        {#each points as point (point)}<li>{point}</li>{/each}
      </ul>
    </div>
  {/each}
  <TextField
    name="typed"
    label={s.type({ email })}
    autocomplete="off"
    inputmode="email"
    error={form.errors['typed']}
    bind:value={typed}
  />
  {@render children?.()}
</FormDialog>
