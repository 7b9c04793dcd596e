<!-- A built-in kit, which can be read and duplicated but not edited. -->
<script lang="ts">
  import { saying } from '../../api/client.ts';
  import type { WholeKit, WholeQuestion } from '../../api/hiring.ts';
  import { inInterviewerVoice } from '../../shared/kits/voice.ts';
  import Notice from '../../parts/Notice.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import { kits as s } from '#messages';
  import ActionMenu from '../../ui/ActionMenu.svelte';
  import Button from '../../ui/Button.svelte';
  import DetailsRow from '../../ui/DetailsRow.svelte';
  import Section from '../../ui/Section.svelte';
  import Values from '../../ui/Values.svelte';
  import { downloads, editCopy } from './actions.ts';
  import { hasCode } from './formatName.ts';
  import { LEVELS } from '../../kits/edit.ts';
  import { minutesOf } from '../../shared/kits/minutes.ts';
  import QuestionCode from './QuestionCode.svelte';

  let { kit }: { kit: WholeKit } = $props();
  let busy = $state(false);
  let problem = $state('');

  const competencyOf = (question: WholeQuestion): string | undefined =>
    kit.competencies.find(({ id }) => id === question.competency)?.name;

  async function duplicate(): Promise<void> {
    busy = true;
    problem = await editCopy(kit).then(() => '', saying);
    busy = false;
  }
</script>

<div class="stack">
  <PageHead title={kit.title} about={kit.description} back={{ href: '/kits', label: s.all }}>
    <ActionMenu
      name={s.list.moreFor({ title: kit.title })}
      actions={downloads(kit.id, hasCode(kit))}
    />
    <Button variant="primary" {busy} onclick={duplicate}>{s.duplicateToEdit}</Button>
  </PageHead>
  {#if problem}<Notice kind="bad" text={problem} />{/if}
  <Section wide title={s.fields.questions}>
    <ol>
      {#each kit.questions as question, index (question.id)}
        {const length = $derived(question.minutes && s.minutes({ n: question.minutes }))}
        {const note = $derived([competencyOf(question), length].filter(Boolean).join(' · '))}
        <DetailsRow titleLanguage="en" title="{index + 1}. {question.text}" {note}>
          <Values
            language="en"
            values={[
              [s.fields.looks_for, question.looks_for.map(inInterviewerVoice)],
              [s.fields.essential, question.essential?.map(inInterviewerVoice)],
              [s.fields.probes, question.probes],
              [s.fields.red_flags, question.red_flags?.map(inInterviewerVoice)],
              [s.fields.follow_ups, question.follow_ups],
              [s.fields.example, question.example],
              [s.fields.reference, question.reference],
              [s.fields.asks, question.asks && s.asks[question.asks]],
            ]}
          />
          {#if question.code}<QuestionCode code={question.code} place="questions[{index}]" />{/if}
        </DetailsRow>
      {/each}
    </ol>
  </Section>
  <Section wide title={s.fields.competencies}>
    <ul>
      {#each kit.competencies as { id, name, about, anchors } (id)}
        {const asked = $derived(kit.questions.filter(({ competency }) => competency === id))}
        <DetailsRow
          titleLanguage="en"
          title={name}
          note={s.competencyNote({ n: asked.length, minutes: minutesOf(asked) })}
        >
          <p lang="en">{about}</p>
          <Values
            language="en"
            values={LEVELS.map((level) => [s.level({ level: level + 1 }), anchors[level]] as const)}
          />
        </DetailsRow>
      {/each}
    </ul>
  </Section>
</div>
