<!-- Chooses colleagues. A long list has a search, and those who are chosen stay in view. -->
<script lang="ts">
  import { session } from '../../../session.svelte.ts';
  import { formText } from '#messages';
  import SearchField from '../../../ui/SearchField.svelte';
  import { invitedListener } from '../invite.ts';
  import InviteInterviewer from '../InviteInterviewer.svelte';
  import type { Colleague } from '../../../positions/position.ts';
  import ChoiceGroup from './ChoiceGroup.svelte';
  import { matcher } from '../../../lib/search.ts';

  interface Props {
    name: string;
    legend: string;
    people: readonly Colleague[];
    chosen: string[];
    error?: string | undefined;
    // Whether an admin can invite a new interviewer from here.
    invites?: boolean;
  }
  let { name, legend, people, chosen = $bindable(), error, invites = true }: Props = $props();
  // About three lines.
  const SHOWN_MAX = 10;
  const s = formText.people;
  const invited = invitedListener();
  let search = $state('');
  // An unticked checkbox stays, so that it keeps the focus.
  let touched = $state.raw<string[]>([]);

  let isFound = $derived(matcher(search));
  let matches = $derived(people.filter((one) => isFound(one.display_name)).map(({ id }) => id));
  let shown = $derived([...chosen, ...touched, ...matches.slice(0, SHOWN_MAX)]);
  let more = $derived(matches.filter((id) => !shown.includes(id)).length);
  let options = $derived(
    people
      .filter(({ id }) => shown.includes(id))
      .map((one) => ({ ...one, name: one.display_name })),
  );

  function choose(ids: string[]): void {
    touched = [...new Set([...touched, ...chosen])];
    chosen = ids;
  }
</script>

<ChoiceGroup {name} {legend} {options} {error} bind:chosen={() => chosen, choose}>
  {#snippet above()}
    {#if people.length > SHOWN_MAX}
      <!-- Enter would submit the form around it. -->
      <div
        role="presentation"
        onkeydown={(event) => event.key === 'Enter' && event.preventDefault()}
      >
        <SearchField label={s.search} placeholder={s.search} bind:value={search} />
      </div>
    {/if}
  {/snippet}
  {#if more > 0 || matches.length === 0}
    <p class="small soft" role="status">{more > 0 ? s.more({ n: more }) : s.noMatch}</p>
  {/if}
  {#if invites && invited && session.me?.role === 'admin'}
    <InviteInterviewer
      oninvited={(colleague) => {
        invited(colleague);
        choose([...chosen, colleague.id]);
      }}
    />
  {/if}
</ChoiceGroup>
