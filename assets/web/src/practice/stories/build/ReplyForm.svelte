<!-- One question about a story, and the box for its spoken or typed reply. -->
<script lang="ts">
  import Mic from '@lucide/svelte/icons/mic';
  import Square from '@lucide/svelte/icons/square';
  import { onDestroy } from 'svelte';
  import { saying } from '../../../api/client.ts';
  import Notice from '../../../parts/Notice.svelte';
  import Level from '../../../speech/Level.svelte';
  import Button from '../../../ui/Button.svelte';
  import type { Story } from '../../api/stories.ts';
  import { buildText as s, t } from '#messages';
  import type { Building } from './building.svelte.ts';
  import Places from './Places.svelte';
  import { Recorder } from './recorder.svelte.ts';

  // The server's limit for one reply.
  const BYTES_MAX = 2000;

  let { building, onsaved }: { building: Building; onsaved: (story: Story) => void } = $props();
  const uid = $props.id();
  const recorder = new Recorder((words) => building.append(words));
  let field = $state<HTMLTextAreaElement>();
  let heading = $state<HTMLElement>();
  let busy = $state(false);
  let problem = $state('');
  let hasSpoken = false;

  let { step, missing, written } = $derived(building.prompt);
  let box = $derived(building.box);
  let part = $derived(building.draft.steps[step]?.part);
  let isRecording = $derived(recorder.phase === 'opening' || recorder.phase === 'listening');
  let isListening = $derived(isRecording || recorder.phase === 'transcribing');
  let question = $derived.by(() => {
    if (written) return written.text;
    if (missing === 'own_part') return s.ownPart;
    if (missing) return part ? s.parts[part].more : s.more;
    return part ? s.parts[part].question : building.draft.steps[step]?.question;
  });
  let hint = $derived.by(() => {
    if (missing) return s.youSaid({ reply: building.replyAt(step) });
    return part ? s.parts[part].hint : s.hint;
  });

  onDestroy(() => recorder.close());
  $effect(() => {
    void box;
    // On a touch screen the keyboard would cover the button of a person who speaks.
    (hasSpoken ? heading : field)?.focus();
  });

  export function isBusy(): boolean {
    return busy || isListening;
  }

  function toggleMicrophone(): void {
    hasSpoken = true;
    void (recorder.phase === 'off' ? recorder.start() : recorder.stop());
  }

  async function send(text: string): Promise<void> {
    busy = true;
    problem = '';
    recorder.reset();
    try {
      const story = await building.send(text);
      if (story) onsaved(story);
    } catch (error) {
      problem = saying(error);
    }
    busy = false;
  }

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (isListening) {
      await recorder.stop();
      if (recorder.problem) return;
    }
    if (busy) return;

    const text = building.text.trim();
    if (text === '') problem = s.needed;
    else if (new TextEncoder().encode(text).length > BYTES_MAX) problem = s.tooLong;
    else await send(text);
  }

  function sendOnEnter(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    field?.form?.requestSubmit();
  }
</script>

<form class="stack" novalidate onsubmit={submit}>
  <div class="stack tight" aria-live="polite">
    <h2 id="{uid}-question" tabindex="-1" bind:this={heading}>{question}</h2>
    <p id="{uid}-hint" class="soft hint">{hint}</p>
    {#if written}<p class="small soft">{s.writtenBy({ model: written.model })}</p>{/if}
  </div>
  <textarea
    bind:this={field}
    class="input"
    name="reply"
    rows="4"
    dir="auto"
    enterkeyhint="next"
    aria-labelledby="{uid}-question"
    aria-describedby="{uid}-hint"
    readonly={busy}
    bind:value={building.text}
    oninput={() => (problem = '')}
    onkeydown={sendOnEnter}></textarea>
  {#if recorder.phase === 'listening'}<Level value={recorder.level} />{/if}
  {#if problem || recorder.problem}<Notice kind="bad" text={problem || recorder.problem} />{/if}
  <div class="row">
    {#if recorder.isAvailable}
      <Button big busy={busy || recorder.phase === 'transcribing'} onclick={toggleMicrophone}>
        {#if isRecording}
          <Square />{s.stop}
        {:else if recorder.phase === 'failed'}
          {t.retry}
        {:else}
          <Mic />{recorder.phase === 'off' ? s.speak : s.transcribing}
        {/if}
      </Button>
    {/if}
    {#if building.previous >= 0}
      <Button variant="quiet" busy={isBusy()} onclick={() => building.reopen(building.previous)}>
        {s.back}
      </Button>
    {/if}
    <div class="row forward">
      {#if building.text.trim() === ''}
        <Button variant="quiet" busy={isBusy()} onclick={() => send('')}>{s.skip}</Button>
      {/if}
      <Button submit big variant="primary" {busy}>{building.isLast ? s.save : s.next}</Button>
    </div>
  </div>
  {#if part === 'situation' && !missing && building.text === ''}
    <Places onchoose={(place) => isBusy() || send(place)} />
  {/if}
</form>

<style>
  h2 {
    outline: none;
    font-size: 1.375rem;
    letter-spacing: -0.02em;
    line-height: 1.25;
    text-wrap: pretty;
  }
  .hint {
    max-width: none;
    font-size: 1rem;
  }
  textarea {
    min-height: 9rem;
    padding: var(--s4);
    border-radius: var(--round-big);
    font-size: 1rem;
    field-sizing: content;
  }
  .row {
    gap: var(--s2);
  }
  .forward {
    margin-inline-start: auto;
  }
  @media (max-width: 40rem) {
    textarea {
      min-height: 6.5rem;
    }
  }
</style>
