<!-- The job's title, which opens its actions and the other jobs. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import Menu from '../../parts/Menu.svelte';
  import { NO_JOB, type Preparation } from '../api/questions.ts';
  import { addedNote } from '../jobs/namesakes.ts';
  import { dailyText as s } from '#messages';
  import { questionsUrl } from './address.svelte.ts';
  import { interviewIn } from '../jobs/days.ts';

  let { preparation, oneditdate }: { preparation: Preparation; oneditdate: () => void } = $props();
  let { job, jobs } = $derived(preparation);
  let root = $state<HTMLElement>();

  function editDate(close: () => void): void {
    close();
    // The dialog returns the focus to where it was, and the item is hidden by then.
    root?.querySelector('button')?.focus();
    oneditdate();
  }
</script>

<div bind:this={root}>
  {#if jobs.length === 0}
    <strong>{s.noJob}</strong>
  {:else}
    <Menu trigger="job">
      {#snippet label()}<strong><bdi>{job?.title ?? s.noJob}</bdi></strong><ChevronDown />{/snippet}
      {#snippet children(close)}
        {#if job}
          <button class="item" type="button" onclick={() => editDate(close)}>
            {job.interview_date ? s.changeDate : s.addDate}
          </button>
          <a class="item" href="/jobs/{job.id}">{s.plan}</a>
          <hr />
        {/if}
        {#each jobs.filter(({ id }) => id !== job?.id) as other (other.id)}
          <a class="item" href={questionsUrl({ job: other.id })} onclick={close}>
            <span>
              {s.switchTo({ job: other.title })}
              <span class="soft">{addedNote(other, jobs)}</span>
              {#if other.days_left != null}<small class="soft">
                  {interviewIn(other.days_left)}
                </small>{/if}
            </span>
          </a>
        {/each}
        <a class="item" href="/jobs">{s.anotherJob}</a>
        {#if job}
          <a class="item" href={questionsUrl({ job: NO_JOB })} onclick={close}>{s.withoutJob}</a>
        {/if}
      {/snippet}
    </Menu>
  {/if}
</div>

<style>
  div {
    overflow-wrap: anywhere;
  }
  div :global(.job) {
    display: flex;
    align-items: center;
    gap: var(--s1);
    min-height: calc(var(--target) - var(--s2));
    padding: 0;
    border: 0;
    background: none;
    text-align: start;
    cursor: pointer;
  }
  div :global(.menu .panel) {
    inset-inline: 0 auto;
  }
  strong {
    font-weight: 580;
  }
  small {
    display: block;
    font-size: var(--small);
  }
  hr {
    margin: var(--s1) 0;
    border: 0;
    border-block-start: 1px solid var(--line);
  }
</style>
