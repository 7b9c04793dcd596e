<!-- Publishes a drafted kit, its position and the application page. After a failure, another
     attempt continues with the step that failed. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { KitText } from '../../../api/hiring.ts';
  import { Form } from '../../../parts/form.svelte.ts';
  import { currentName, wallOf } from '../../../positions/zone.ts';
  import { go } from '../../../router.svelte.ts';
  import { session } from '../../../session.svelte.ts';
  import { applications } from '../../../shared/api/applications.ts';
  import { describeClosing } from '../../../shared/careers/closingDate.ts';
  import Checkbox from '../../../ui/Checkbox.svelte';
  import FormDialog from '../../../ui/FormDialog.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { openingText as s } from '#messages';
  import { ownZone } from '../../../visit/when.ts';
  import { closingDateIn } from '../../applications/adClosingDate.ts';
  import LegalPrompt from '../../applications/LegalPrompt.svelte';
  import { createPosition } from './create.ts';
  import { planOf, type PositionPlan } from './plan.ts';
  import { defaultRounds } from './rounds.ts';

  interface Props {
    kit: KitText;
    plan: PositionPlan;
    publishKit: () => Promise<void>;
    onclose: () => void;
  }
  let { kit, plan, publishKit, onclose }: Props = $props();
  const form = new Form();
  let legal = $state<{ ask: () => Promise<boolean> }>();
  let hasAd = $derived(plan.ad.trim() !== '');
  let isPublic = $state(untrack(() => hasAd && !plan.restricted));
  let rounds = $derived(defaultRounds(kit, plan.interviewers, plan.screen, session.me?.id));
  let closing = $derived.by(() => {
    const time_zone = currentName(ownZone());
    const date = closingDateIn(plan.ad, wallOf(new Date().toISOString(), time_zone).date);
    return date ? { date, time_zone } : null;
  });

  async function run(): Promise<void> {
    const slot = planOf(kit.id);
    await publishKit();
    const current = slot.read();
    // Another tab has created the position.
    if (!current) return go('/positions', { replace: true });
    const positionId = current.positionId ?? (await createPosition(plan, kit.id, rounds));
    slot.write({ ...plan, positionId });
    const outcome = isPublic ? await publishPage(positionId) : s.created;
    slot.write(null);
    go(`/positions/${positionId}`, { replace: true });
    toast.show(outcome);
  }

  async function publishPage(positionId: string): Promise<string> {
    const seen = await applications.page(positionId);
    if (!seen.has_email) return s.needsEmail;
    if (!(await legal?.ask())) return s.pageIsOff;
    await applications.publish(positionId, seen, closing ? { closing } : {});
    return s.published;
  }
</script>

<FormDialog
  title={s.title({ name: plan.title })}
  action={s.publish}
  {form}
  checks={{}}
  {run}
  {onclose}
>
  <ol class="stack tight">
    {#each rounds as round, index (round.id)}
      {const assessed = $derived(
        kit.competencies.filter(({ id }) => round.competencies.includes(id)),
      )}
      <li>
        <strong>{index + 1}. {s.round({ title: round.title, minutes: round.minutes })}</strong>
        <p class="soft">{assessed.map(({ name }) => name).join(', ')}</p>
      </li>
    {/each}
  </ol>
  <p class="small soft">{s.later}</p>
  {#if hasAd}<Checkbox label={s.page} about={s.pageAbout} bind:checked={isPublic} />{/if}
  {#if isPublic && closing}<p class="small soft">{describeClosing(closing, false)}</p>{/if}
</FormDialog>
<LegalPrompt bind:this={legal} />
