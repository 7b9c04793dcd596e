<!-- The active groups that have lost their last coach. It shows nothing if there are none. -->
<script lang="ts">
  import { choiceText, lastCoachText as s, t } from '#messages';
  import { Form } from '../../parts/form.svelte.ts';
  import { today } from '../../shared/today/today.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import FormDialog from '../../ui/FormDialog.svelte';
  import ListItem from '../../ui/ListItem.svelte';
  import Section from '../../ui/Section.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { type GroupToHandOver, setCoaches } from './coaching.ts';
  import NewCoach from './NewCoach.svelte';

  let { onchange }: { onchange: () => Promise<void> } = $props();
  const uid = $props.id();
  const form = new Form();
  let chosen = $state.raw<GroupToHandOver | null>(null);
  let coach = $state('');

  function choose(group: GroupToHandOver): void {
    coach = '';
    chosen = group;
  }
  async function run(): Promise<void> {
    if (!chosen) return;

    await setCoaches([chosen], [coach]);
    toast.show(s.handedOver({ group: chosen.name }));
    chosen = null;
    await onchange();
  }
</script>

{#if today.groupsWithoutCoach.length > 0}
  <Section wide id={uid} title={s.title} about={s.about}>
    <ul>
      {#each today.groupsWithoutCoach as group (group.id)}
        <ListItem title={group.name} detail={s.members({ count: group.members })}>
          <Button
            aria-label={t.labelled({ label: s.choose, value: group.name })}
            onclick={() => choose(group)}
          >
            {s.choose}
          </Button>
          <Button
            variant="quiet"
            href="/groups/{group.id}"
            aria-label={t.labelled({ label: s.open, value: group.name })}
          >
            {s.open}
          </Button>
        </ListItem>
      {/each}
    </ul>
  </Section>
{/if}
{#if chosen}
  <FormDialog
    title={s.task({ group: chosen.name })}
    action={s.handOver}
    checks={{ person_ids: coach ? undefined : choiceText.required }}
    {form}
    {run}
    onclose={() => (chosen = null)}
  >
    <NewCoach error={form.errors['person_ids']} bind:value={coach} />
  </FormDialog>
{/if}
