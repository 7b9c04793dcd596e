<!-- Whether a candidate's words may be kept: the sentence, yes or no, and a change of mind. Whoever
     interviews sees here what the candidates said to it. -->
<script lang="ts">
  import { type Snippet, tick } from 'svelte';
  import { ApiError, saying } from '../api/client.ts';
  import { api } from '../api/routes.ts';
  import type { Consent, Interview } from '../api/types.ts';
  import { session } from '../session.svelte.ts';
  import { t } from '../strings.ts';
  import { access } from '../strings/access.ts';
  import { announce } from './announce.svelte.ts';
  import { isRead, together } from './consent.ts';
  import CopyField from './CopyField.svelte';
  import Notice from './Notice.svelte';

  // `declined`: whether the person has declined; the page then takes no words from them.
  interface Props {
    id: string;
    declined?: boolean;
    // For interviewers while they interview: only who said what.
    brief?: boolean;
    // One's own answer; for interviewers that of all candidates. Null while one is missing.
    agreed?: boolean | null | undefined;
    children?: Snippet;
  }
  let {
    id,
    declined = $bindable(false),
    brief = false,
    agreed = $bindable(),
    children,
  }: Props = $props();
  // An answer is no event of the room. Interviewers look for it in this rhythm: it is given once or
  // twice in an interview, and they are to know before the next question.
  const LOOK_MS = 5_000;

  let consent = $state<Consent | null>(null);
  let interview = $state<Interview | null>(null);
  let trouble = $state('');
  let busy = $state(false);
  let told = $state<HTMLElement>();
  let answers = $derived(new Map(consent?.now.map((answer) => [answer.person_id, answer.given])));
  let given = $derived(answers.get(session.me?.id ?? '') ?? null);
  let reversed = $derived(consent?.now.some((answer) => answer.reversed_on_another_device));
  let part = $derived(
    interview?.members.find((member) => member.person_id === session.me?.id)?.part,
  );
  let candidates = $derived(
    interview?.kind === 'live' && part === 'interviewer'
      ? interview.members.filter((member) => member.part === 'candidate')
      : [],
  );

  $effect(() => {
    let alive = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    async function look(): Promise<void> {
      try {
        const found = await api.consent(id);
        if (!alive || busy) return;
        consent = found;
        if (!found.asked) interview = await api.interview(id);
      } catch {
        // The page itself says when the server is away; this looks again.
      }
    }
    async function lookOn(): Promise<void> {
      await look();
      const unread = !isRead(consent, interview);
      if (alive && (unread || candidates.length > 0)) timer = setTimeout(lookOn, LOOK_MS);
    }
    void lookOn();
    return () => {
      alive = false;
      clearTimeout(timer);
    };
  });
  $effect(() => {
    if (consent) declined = consent.asked && given === false;
  });
  $effect(() => {
    if (!isRead(consent, interview)) return;
    agreed = together(
      consent.asked ? [given] : candidates.map((one) => answers.get(one.person_id) ?? null),
    );
  });

  async function answer(yes: boolean): Promise<void> {
    if (!consent || busy) return;
    busy = true;
    trouble = '';
    // A refusal counts at once: no microphone waits for the server's answer.
    if (!yes) agreed = false;
    try {
      consent = await api.answerConsent(id, { given: yes, sha256: consent.sha256 });
      announce(yes ? t.consent.given : t.consent.declined);
      // The button that was pressed is gone, and the focus with it.
      await tick();
      told?.focus();
    } catch (error) {
      agreed = given;
      trouble = saying(error);
    }
    busy = false;
  }
  // The link of somebody without an account, once more; whoever leads the interview may have it.
  let leads = $derived(
    interview?.members.some((member) => member.owner && member.person_id === session.me?.id),
  );
  let shown = $state<{ name: string; link: string | null } | null>(null);
  async function showLink(person: string, name: string): Promise<void> {
    trouble = '';
    shown = null;
    try {
      shown = { name, link: (await api.letIn(id, person, 'candidate')).invite_url ?? null };
    } catch (error) {
      if (error instanceof ApiError && error.code === 'conflict.state') shown = { name, link: null };
      else trouble = saying(error);
    }
  }
  function said(person: string): string {
    const answer = answers.get(person);
    return answer === undefined
      ? t.consent.theyWait
      : answer
        ? t.consent.theyAgree
        : t.consent.theyDecline;
  }
</script>

{#if consent?.asked && given === null}
  <!-- Yes and no look alike: a consent that is nudged is none. -->
  <section class="card stack" aria-labelledby="consent">
    <h2 id="consent">{t.consent.title}</h2>
    <blockquote>{consent.text}</blockquote>
    {#if trouble}<Notice kind="bad" text={trouble} />{/if}
    <div class="row">
      <button class="button" type="button" onclick={() => answer(true)}>{t.consent.agree}</button>
      <button class="button" type="button" onclick={() => answer(false)}>{t.consent.decline}</button>
    </div>
  </section>
{:else if consent?.asked}
  <!-- What is answered makes room, and can be read and changed all the same. -->
  <section class="stack tight" aria-label={t.consent.title}>
    {#if trouble}<Notice kind="bad" text={trouble} />{/if}
    {#if reversed}<Notice kind="warn" text={access.consentReversed} />{/if}
    <div class="answered">
      <details>
        <summary class="small" bind:this={told}
          >{given ? t.consent.given : t.consent.declined}</summary
        >
        <blockquote>{consent.text}</blockquote>
      </details>
      <button class="button" type="button" onclick={() => answer(!given)}
        >{given ? t.consent.withdraw : t.consent.agree}</button
      >
    </div>
  </section>
{:else if consent && candidates.length > 0}
  <section class="card stack" class:tight={brief} aria-labelledby="consent">
    <h2 id="consent" class:hidden-text={brief}>{t.consent.theirTitle}</h2>
    {#if !brief}<blockquote>{consent.text}</blockquote>{/if}
    {@render children?.()}
    <ul aria-live="polite">
      {#each candidates as candidate (candidate.person_id)}
        <li>
          <strong>{candidate.display_name}</strong>
          {said(candidate.person_id)}
          {#if leads}
            <button
              class="button quiet"
              type="button"
              onclick={() => showLink(candidate.person_id, candidate.display_name)}
              >{t.consent.link(candidate.display_name)}</button
            >
          {/if}
        </li>
      {/each}
    </ul>
    {#if reversed}<Notice kind="warn" text={access.consentReversedForStaff} />{/if}
    {#if trouble}<Notice kind="bad" text={trouble} />{/if}
    {#if shown?.link}
      <CopyField label={t.consent.linkLabel(shown.name)} value={shown.link} />
    {:else if shown}
      <p role="status">{t.consent.noLink(shown.name)}</p>
    {/if}
  </section>
{/if}

<style>
  .answered {
    display: flex;
    align-items: flex-start;
    justify-content: space-between;
    gap: var(--s3);
  }
  details {
    flex: 1;
    min-width: 0;
  }
  summary {
    min-height: var(--target);
    align-content: center;
  }
  blockquote {
    margin: 0;
    border-inline-start: 3px solid var(--line);
    padding-inline-start: 1rem;
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
</style>
