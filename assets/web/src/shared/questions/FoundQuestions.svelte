<!-- The questions of a pasted list, and everything in it that will not be used. -->
<script lang="ts">
  import { pasteText as s } from '#messages';
  import type { QuestionList } from './preview.svelte.ts';

  let { list, structured }: { list: QuestionList; structured: boolean } = $props();

  let rows = $derived(
    list.questions.map((question, index) => ({
      ...question,
      heading: question.heading === list.questions[index - 1]?.heading ? '' : question.heading,
    })),
  );
  let unused = $derived(structured ? [] : rows.flatMap((row) => [row.heading, ...row.probes]));
  let leftOut = $derived([...list.left_out.map(({ text }) => text), ...unused].filter(Boolean));
</script>

<!-- The keyboard must be able to scroll both lists. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="stack tight">
  {#if rows.length > 0}
    <ol tabindex="0" aria-label={s.preview}>
      {#each rows as { text, heading, probes }, index (index)}
        <li>
          {#if structured && heading}<strong dir="auto">{heading}</strong>{/if}
          <span class="number soft" aria-hidden="true">{index + 1}.</span>
          <span dir="auto">{text}</span>
          {#each structured ? probes : [] as probe, at (at)}
            <span class="probe small soft">{s.probe({ text: probe })}</span>
          {/each}
        </li>
      {/each}
    </ol>
  {/if}
  {#if leftOut.length > 0}
    <p class="small">{s.leftOut({ n: leftOut.length })}</p>
    <ul class="small soft" tabindex="0" aria-label={s.leftOut({ n: leftOut.length })}>
      {#each leftOut as text, index (index)}<li dir="auto">{text}</li>{/each}
    </ul>
  {/if}
</div>

<style>
  ol,
  ul {
    margin: 0;
    padding-inline: var(--s3) 0;
    overflow-y: auto;
    overflow-wrap: anywhere;
    border-inline-start: 2px solid var(--line);
    list-style: none;
  }
  ol {
    max-height: 15rem;
  }
  ul {
    max-height: 6.5lh;
  }
  ol li {
    display: grid;
    grid-template-columns: minmax(1.75em, auto) 1fr;
    padding-block: 0.125rem;
  }
  strong {
    grid-column: 1 / -1;
  }
  strong,
  p {
    font-weight: 560;
  }
  .number {
    font-variant-numeric: tabular-nums;
  }
  .probe {
    grid-column: 2;
  }
</style>
