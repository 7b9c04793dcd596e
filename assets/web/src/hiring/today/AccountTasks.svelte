<!-- An admin's tasks about accounts and coaches. Each leads to the People page. -->
<script lang="ts">
  import KeyRound from '@lucide/svelte/icons/key-round';
  import Users from '@lucide/svelte/icons/users';
  import Address from '../../shared/people/Address.svelte';
  import { today } from '../../shared/today/today.svelte.ts';
  import { accountTaskText as s, lastCoachText, todayText } from '#messages';
  import TaskRow from './TaskRow.svelte';

  // Whether the first of these is the first task of the page.
  let { isFirst }: { isFirst: boolean } = $props();
  const action = { label: todayText.review, href: '/people' };
  let first = $derived(
    today.sharedAccounts[0] ??
      today.addressQuestions[0] ??
      today.passwordRequests[0] ??
      today.groupsWithoutCoach[0],
  );
</script>

<ul>
  {#each today.sharedAccounts as account (account.person_id)}
    <TaskRow
      kind="shared_account"
      icon={KeyRound}
      title={s.shared({ name: account.display_name })}
      facts={account.sign_in_methods.map(({ name }) => name)}
      {action}
      urgent
      primary={isFirst && account === first}
    />
  {/each}
  {#each today.addressQuestions as question, n (n)}
    {const { newcomer, holder } = $derived(question)}
    <TaskRow
      kind="address_question"
      icon={Users}
      title={s.question({ newcomer: newcomer.display_name, holder: holder.display_name })}
      facts={[question.email, question.provider]}
      {action}
      primary={isFirst && question === first}
    />
  {/each}
  {#each today.passwordRequests as request (request.person_id)}
    <TaskRow
      kind="password"
      icon={KeyRound}
      title={todayText.signInRequest({ name: request.display_name })}
      facts={[]}
      {action}
      since={request.at}
      primary={isFirst && request === first}
    >
      <p class="small"><Address person={request} /></p>
    </TaskRow>
  {/each}
  {#each today.groupsWithoutCoach as group (group.id)}
    <TaskRow
      kind="group_without_coach"
      icon={Users}
      title={lastCoachText.task({ group: group.name })}
      facts={[lastCoachText.members({ count: group.members })]}
      {action}
      primary={isFirst && group === first}
    />
  {/each}
  {#if today.missingEntries > 0}
    <TaskRow
      kind="missing_entries"
      icon={Users}
      title={s.missing({ n: today.missingEntries })}
      facts={[]}
      {action}
      primary={isFirst && !first}
    />
  {/if}
</ul>
