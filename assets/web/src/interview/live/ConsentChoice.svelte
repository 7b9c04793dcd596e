<!-- A candidate's consent to transcription. Its full text is open until they have answered. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Notice from '../../parts/Notice.svelte';
  import { access, live } from '#messages';
  import type { Meeting } from './meeting.svelte.ts';

  let { meeting }: { meeting: Meeting } = $props();
  const s = live.consent;
  const uid = $props.id();
  let { consent } = $derived(meeting);
  let isRead = $derived(consent.value !== null);
  let open = $derived(isRead && untrack(() => consent.pending ?? consent.of(meeting.me)) === null);
</script>

{#if consent.value?.asked}
  <div>
    <label class="choice">
      <input
        type="checkbox"
        aria-describedby="about-{uid}"
        bind:checked={
          () => consent.pending ?? consent.of(meeting.me) ?? false,
          (given) => void consent.answer(given)
        }
      />
      {s.label}
    </label>
    <div class="about small soft">
      <p id="about-{uid}">
        {s.about}
        <button type="button" aria-expanded={open} onclick={() => (open = !open)}>
          {s.details}
        </button>
      </p>
      {#if open}<blockquote>{consent.value.text}</blockquote>{/if}
    </div>
  </div>
  {#if consent.problem}<Notice kind="bad" text={consent.problem} />{/if}
  {#if consent.reversed}<Notice kind="warn" text={access.consentReversed} />{/if}
{:else if consent.failed}
  <Notice kind="warn" text={s.unread} />
{/if}

<style>
  .about {
    display: grid;
    gap: var(--s2);
    padding-inline-start: 1.625rem;
    font-size: 0.8125rem;
  }
  blockquote {
    white-space: pre-line;
  }
  button {
    padding: 0;
    border: 0;
    background: none;
    text-decoration: underline;
    text-underline-offset: 0.2em;
    cursor: pointer;
  }
</style>
