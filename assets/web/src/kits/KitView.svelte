<!-- A kit to read: the built-in ones, which nobody changes. -->
<script lang="ts">
  import { saying } from '../api/client.ts';
  import { hiring, type KitFormat, type WholeKit } from '../api/hiring.ts';
  import { inInterviewerVoice } from '../notebook/voice.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import Menu from '../parts/Menu.svelte';
  import Notice from '../parts/Notice.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import { go } from '../router.svelte.ts';
  import { kits as s } from '../strings/kits.ts';
  import { duplicated } from './begin.ts';
  import { LEVELS } from './edit.ts';
  import { formatName } from './formatName.ts';
  import QuestionCode from './QuestionCode.svelte';
  import Spread from './Spread.svelte';

  let { kit }: { kit: WholeKit } = $props();
  const FORMATS: readonly KitFormat[] = ['toml', 'yaml', 'csv'];
  let busy = $state(false);
  let trouble = $state('');

  const nameOf = (id: string): string => kit.competencies.find((one) => one.id === id)?.name ?? id;

  async function duplicate(): Promise<void> {
    if (busy) return;
    [busy, trouble] = [true, ''];
    try {
      const id = await duplicated(kit);
      go(`/kits/${id}`);
      announce(s.copied(s.copyOf(kit.title)));
    } catch (error) {
      trouble = saying(error);
    }
    busy = false;
  }
</script>

<div class="stack wide">
  <p class="no-print"><a href="/kits">{s.all}</a></p>
  <PageHead title={kit.title} about={s.builtIn.about(kit.role)}>
    <Menu>
      {#snippet label()}{s.builtIn.download}{/snippet}
      {#snippet children(close)}
        {#each FORMATS as format (format)}
          <a class="item" href={hiring.kitFileUrl(kit.id, format)} download onclick={close}
            >{formatName(format, kit)}</a
          >
        {/each}
      {/snippet}
    </Menu>
    <button class="button primary" type="button" aria-disabled={busy} onclick={duplicate}
      >{busy ? s.builtIn.duplicating : s.builtIn.duplicate}</button
    >
  </PageHead>
  {#if trouble}<Notice kind="bad" text={trouble} />{/if}
  <div class="card stack">
    {#if kit.description}<p>{kit.description}</p>{/if}
    <Spread {kit} />
  </div>
  <section class="stack" aria-labelledby="competencies">
    <h2 id="competencies">{s.fields.competencies}</h2>
    {#each kit.competencies as competency (competency.id)}
      <details class="card on-paper">
        <summary><h3>{competency.name}</h3></summary>
        <div class="stack tight">
          <p class="soft">{competency.about}</p>
          <dl>
            {#each LEVELS as level (level)}
              <dt class="small soft">{s.level(level)}</dt>
              <dd>{competency.anchors[level] ?? ''}</dd>
            {/each}
          </dl>
        </div>
      </details>
    {/each}
  </section>
  <section class="stack" aria-labelledby="questions">
    <h2 id="questions">{s.fields.questions}</h2>
    <ol class="stack">
      {#each kit.questions as question, at (question.id)}
        <li class="card stack tight">
          <h3><span class="number">{at + 1}.</span> {question.text}</h3>
          <p class="small soft">
            {nameOf(question.competency)}{#if question.minutes}, {s.edit.minutes(
                question.minutes,
              )}{/if}
          </p>
          <div class="sides">
            {@render words(s.fields.looks_for, question.looks_for.map(inInterviewerVoice))}
            {@render words(s.fields.follow_ups, question.follow_ups ?? [])}
            {@render words(s.fields.example, question.example ? [question.example] : [])}
            {@render words(s.fields.reference, question.reference ? [question.reference] : [])}
            {@render words(s.fields.red_flags, question.red_flags?.map(inInterviewerVoice))}
            {@render words(s.fields.probes, question.probes)}
            {@render words(s.fields.asks, question.asks ? [s.asks[question.asks]] : [])}
          </div>
          {#if question.code}<QuestionCode code={question.code} place="questions[{at}]" />{/if}
        </li>
      {/each}
    </ol>
  </section>
</div>

{#snippet words(name: string, items: readonly string[] | undefined)}
  {#if items && items.length > 0}
    <div>
      <p class="small soft">{name}</p>
      <ul class="points">
        {#each items as item, n (n)}<li>{item}</li>{/each}
      </ul>
    </div>
  {/if}
{/snippet}

<style>
  summary {
    min-height: var(--target);
    align-content: center;
  }
  summary h3 {
    display: inline;
  }
  dl {
    display: grid;
    gap: var(--s1);
  }
  dd {
    margin-block-end: var(--s2);
  }
  h3 {
    line-height: 1.4;
  }
  .sides {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 18rem), 1fr));
    gap: var(--s3) var(--s5);
  }
  .points {
    padding-inline-start: var(--s4);
    list-style: disc;
  }
</style>
