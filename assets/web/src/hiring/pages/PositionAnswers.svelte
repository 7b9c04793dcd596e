<!-- What all candidates of a position answered to one question. Nothing is rated or ranked. -->
<script lang="ts">
  import MessagesSquare from '@lucide/svelte/icons/messages-square';
  import AnswerPage from '../answers/AnswerPage.svelte';
  import { readQuestions } from '../../shared/answers/api.ts';
  import { pipeline } from '../../shared/api/pipeline.ts';
  import PageHead from '../../parts/PageHead.svelte';
  import { queryParam, setQueryParam } from '../../router.svelte.ts';
  import { answersText as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { PagedList } from '../../ui/pagedList.svelte.ts';
  import { Resource } from '../../ui/resource.svelte.ts';
  import Select from '../../ui/Select.svelte';
  import ShowMore from '../../ui/ShowMore.svelte';

  let { id }: { id: string } = $props();
  const position = new Resource(() => pipeline.position(id));
  const questions = new PagedList((cursor) => readQuestions(id, cursor));
  let question = $derived(queryParam('question'));
  let page = $derived(Math.max(1, Number.parseInt(queryParam('page') ?? '') || 1));
  let wording = $state('');
  let listed = $derived(questions.value?.items ?? []);
  let options = $derived.by(() => {
    const texts = listed.map(({ text }) => text);
    const all = wording && !texts.includes(wording) ? [...texts, wording] : texts;
    return all.map((text) => ({ value: text, label: text }));
  });

  function choose(text: string): void {
    [question, page] = [listed.find((one) => one.text === text)?.id ?? null, 1];
    setQueryParam('question', question);
    setQueryParam('page', null);
  }
</script>

<div class="stack wide-page">
  <PageHead
    title={s.title}
    back={{ href: `/positions/${id}`, label: position.value?.title ?? s.back }}
  />
  <Loaded resource={questions}>
    {#if listed.length === 0}
      <EmptyState icon={MessagesSquare} title={s.empty} text={s.emptyAbout}>
        <Button variant="primary" href="/positions/{id}">{s.back}</Button>
      </EmptyState>
    {:else}
      <div class="stack tight no-print">
        <Select
          name="question"
          label={s.question}
          {options}
          bind:value={wording}
          onchange={choose}
        />
        <ShowMore list={questions} label={s.moreQuestions} />
      </div>
      {#key `${question} ${page}`}
        <AnswerPage position={id} {question} {page} onloaded={(text) => (wording = text)} />
      {/key}
    {/if}
  </Loaded>
</div>
