<!-- Moves candidates to a round or past one, and says what that ends. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Position } from '../../api/hiring.ts';
  import {
    expectedOf,
    pipeline,
    type PipelineRow,
    type RoundChange,
  } from '../../shared/api/pipeline.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import Notice from '../../parts/Notice.svelte';
  import { someNames } from '../../shared/staffing/someNames.ts';
  import { boardText, roundText as s } from '#messages';
  import FormDialog from '../../ui/FormDialog.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import Select from '../../ui/Select.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { outdated, suggestedRound } from './moves.ts';
  import { allows, namesOf, roundTitle } from './rules.ts';
  import type { Workflow } from './workflow.svelte.ts';

  interface Props {
    position: Position;
    workflow: Workflow;
    rows: PipelineRow[];
    change: RoundChange;
    onclose: () => void;
  }
  let { position, workflow, rows, change: first, onclose }: Props = $props();
  const CHANGES = ['move', 'skip'] as const;
  let change = $state(untrack(() => first));
  const form = new Form();
  let text = $derived(s[change]);
  let names = $derived(namesOf(rows));
  let rounds = $derived(position.rounds.map(({ id }) => id));
  let options = $derived(position.rounds.map(({ id, title }) => ({ value: id, label: title })));
  let changes = $derived(CHANGES.filter((one) => rows.every((row) => allows(position, row, one))));
  const suggested = (): string => (rows[0] ? suggestedRound(rounds, rows[0], change) : '');
  let round = $state(suggested());
  let effects = $derived(rows.map((row) => outdated(rounds, row, change, round)));
  let interviews = $derived(effects.reduce((sum, one) => sum + one.interviews, 0));
  let links = $derived(effects.reduce((sum, one) => sum + one.links, 0));
  // A skip retracts only the offer that was decided in that round.
  const retracts = ({ interviews: all }: PipelineRow): boolean =>
    change === 'move' || all.some((one) => one.round === round && one.decision === 'offer');
  let offered = $derived(rows.filter((row) => row.has_open_offer && retracts(row)));
  let repeating = $derived(
    rows.filter((row) =>
      row.interviews.some((one) => one.round === round && one.state === 'finished'),
    ),
  );

  function choose(wanted: RoundChange): void {
    change = wanted;
    round = suggested();
  }
  async function run(): Promise<void> {
    await pipeline
      .changeRound(position.id, change, rows.map(expectedOf), round)
      .catch((error: unknown) => workflow.fail(error, rows));
    await workflow.ondone(rows);
    toast.show(text.done({ count: names.length, names, round: roundTitle(position, round) }));
    onclose();
  }
</script>

<FormDialog
  title={text.title({ count: names.length, names })}
  action={text.action}
  focus="select"
  danger={interviews > 0 || offered.length > 0}
  {form}
  checks={{}}
  {run}
  {onclose}
>
  {#if names.length > 1}<p class="soft">{someNames(names)}</p>{/if}
  {#if changes.length > 1}
    <Segmented
      label={boardText.actions.label}
      options={changes.map((value) => ({ value, label: boardText.actions.names[value] }))}
      bind:value={() => change, choose}
    />
  {/if}
  <Select
    name="round"
    label={text.round}
    about={text.about}
    {options}
    error={form.errors['round']}
    bind:value={round}
  />
  {#if change === 'move' && repeating.length > 0}<Notice
      text={s.repeats({ count: repeating.length, names: namesOf(repeating) })}
    />{/if}
  {#if offered.length > 0}
    <Notice kind="warn" text={s.retracts({ count: offered.length, names: namesOf(offered) })} />
  {/if}
  {#if interviews + links > 0}
    <Notice
      kind="warn"
      text={`${interviews ? s.cancels({ n: interviews }) : ''} ${links ? s.endsLinks({ n: links }) : ''}`}
    />
  {/if}
</FormDialog>
