<!-- The page of a booking link. The token stays in the URL, because the candidate comes back. -->
<script lang="ts">
  import { ApiError, saying } from '../../api/client.ts';
  import Employer from '../../shared/careers/Employer.svelte';
  import ActiveBooking from '../booking/ActiveBooking.svelte';
  import { bookingApi, type BookingPage } from '../../shared/booking/api.ts';
  import Notice from '../../parts/Notice.svelte';
  import { go, queryParam } from '../../router.svelte.ts';
  import { bookingText as s, t } from '#messages';
  import Button from '../../ui/Button.svelte';

  // Chat programs often add the punctuation that follows a link.
  const token = /[\w-]+/.exec(location.hash)?.[0] ?? '';

  let page = $state.raw<BookingPage | null>(null);
  let invalid = $state.raw<{ title: string; text: string } | null>(null);
  let problem = $state('');
  let heading = $state<HTMLElement>();
  let requests = 0;
  let shownTitle = '';

  let interview = $derived(page?.details?.interview);
  let view = $derived(queryParam('view') ?? (interview?.has_new_offer ? 'times' : 'booking'));
  let choosing = $derived(!interview || (interview.can_reschedule && view === 'times'));
  let closing = $derived(invalid ?? (page?.ended_reason ? s.ended[page.ended_reason] : null));
  let title = $derived.by(() => {
    if (closing || !page) return closing?.title ?? '';
    if (!interview) return s.choose;
    return choosing ? s.chooseAgain : s.booked;
  });

  $effect(() => {
    if (shownTitle !== '' && shownTitle !== title) heading?.focus();
    shownTitle = title;
  });

  async function load(): Promise<void> {
    const request = ++requests;
    try {
      const loaded = await bookingApi.page(token);
      if (request === requests) page = loaded;
      problem = '';
    } catch (error) {
      invalid = error instanceof ApiError && error.status === 404 ? explain(error) : null;
      problem = invalid ? '' : saying(error);
    }
  }

  // For a genuine token that was revoked, the server says why and whom to ask.
  function explain({ fields: [cause] }: ApiError): { title: string; text: string } {
    return cause ? { title: s.ended.stopped.title, text: cause.detail } : s.invalid;
  }

  function show(wanted: 'times' | 'booking'): void {
    const url = new URL(location.href);
    url.searchParams.set('view', wanted);
    go(url.href, { replace: wanted === 'booking' });
    if (wanted === 'times') void load();
  }

  void load();
</script>

<svelte:head><title>{t.title({ page: title || s.choose })}</title></svelte:head>
<svelte:document onvisibilitychange={() => !document.hidden && load()} />

<div class="book">
  <Employer name={page?.organisation} />
  {#if title}<h1 tabindex="-1" bind:this={heading}>{title}</h1>{/if}
  {#if problem}
    <Notice kind="bad" text={problem}><Button onclick={load}>{t.retry}</Button></Notice>
  {/if}
  {#if closing}
    <p class="soft">{closing.text}</p>
    {#if page?.contact && !invalid}
      <p>
        {s.ask({ name: page.contact.name })}
        <a href="mailto:{page.contact.email}">{page.contact.email}</a>
      </p>
    {/if}
  {:else if page?.details}
    <ActiveBooking {token} {page} details={page.details} {choosing} onview={show} reload={load} />
  {:else if !problem}
    <p class="soft" role="status">{t.loading}</p>
  {/if}
</div>

<style>
  .book {
    display: flex;
    flex-direction: column;
    gap: var(--s3);
    max-width: 27rem;
    margin: var(--s5) auto calc(-1 * var(--s7));
  }
  p {
    overflow-wrap: anywhere;
  }
  a {
    display: inline-block;
  }
  /* On a phone the main button is at the bottom, under the thumb. */
  @media (max-width: 30rem) {
    .book {
      min-height: calc(100dvh - var(--s5));
      margin-block-start: 0;
    }
  }
</style>
