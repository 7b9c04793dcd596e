<!-- For the answer's owner: which language model wrote the advice, and questions to it. -->
<script lang="ts">
  import MessageCircleQuestion from '@lucide/svelte/icons/message-circle-question-mark';
  import { tick } from 'svelte';
  import { Form, needed } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import { session } from '../../session.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { askCoach, type CoachReply } from '../api/llm.ts';
  import type { ReviewedAnswer } from '../api/review.ts';
  import { llmText as s } from '#messages';

  let { interviewId, answer }: { interviewId: string; answer: ReviewedAnswer } = $props();
  // Within the server's limit in any script.
  const QUESTION_CHARS_MAX = 500;
  const form = new Form();

  let isOpen = $state(false);
  let question = $state('');
  let exchanges = $state.raw<(CoachReply & { answerId: string; question: string })[]>([]);
  let element = $state<HTMLFormElement>();
  let shown = $derived(exchanges.filter(({ answerId }) => answerId === answer.answer_id));
  let { written_by: writer, by_coach, next } = $derived(answer.feedback);
  let canAsk = $derived(
    Boolean(session.me?.can_ask_llm) && !answer.pending && !by_coach && next.kind !== 'language',
  );

  async function open(): Promise<void> {
    isOpen = true;
    await tick();
    element?.querySelector('input')?.focus();
  }

  async function ask(): Promise<void> {
    const [answerId, asked] = [answer.answer_id, question];
    const reply = await askCoach(interviewId, answerId, asked);
    exchanges = [...exchanges, { ...reply, answerId, question: asked }];
    if (question === asked) question = '';
  }
</script>

{#if writer || canAsk}
  <div class="stack tight" data-ask-coach>
    {#if writer || !isOpen}
      <div class="opener">
        {#if canAsk && !isOpen}
          <div class="no-print">
            <Button onclick={open}><MessageCircleQuestion />{s.ask}</Button>
          </div>
        {/if}
        {#if writer}<p class="small soft">{s.writtenBy({ model: writer })}</p>{/if}
      </div>
    {/if}
    {#if canAsk && isOpen}
      <div class="stack tight" role="log">
        {#each shown as exchange, index (index)}
          <p class="asked" dir="auto">{exchange.question}</p>
          <p class="reply" dir="auto">{exchange.text}</p>
          <p class="small soft">
            {(exchange.adds_facts ? s.repliedWithFacts : s.replied)({ model: exchange.model })}
          </p>
        {/each}
        {#if form.busy}<p class="small soft">{s.asking}</p>{/if}
      </div>
      <form
        class="no-print"
        novalidate
        bind:this={element}
        onsubmit={(event) => form.submit(event, { question: needed(question) }, ask)}
      >
        <TextField
          name="question"
          label={s.question}
          about={s.sent({ withJob: session.me?.llm_reads_job ?? false })}
          autocomplete="off"
          maxlength={QUESTION_CHARS_MAX}
          error={form.errors['question']}
          bind:value={question}
        />
        <Button submit busy={form.busy}>{s.send}</Button>
      </form>
      {#if form.problem}<FormTrouble {form} />{/if}
    {/if}
  </div>
{/if}

<style>
  .opener {
    display: flex;
    flex-wrap: wrap-reverse;
    align-items: center;
    gap: var(--s2) var(--s3);
  }
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: end;
    gap: var(--s2);
    margin-block-start: var(--s2);
  }
  .asked {
    padding-block-start: var(--s2);
    border-block-start: 1px solid var(--line);
    font-weight: 560;
  }
  .reply {
    font-size: 1rem;
    white-space: pre-line;
  }
  [role='log']:not(:has(p)) {
    position: absolute;
  }
</style>
