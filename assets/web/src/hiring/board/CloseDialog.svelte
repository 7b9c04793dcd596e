<!-- Closes a position, and tells with one message everyone who is active or not told yet. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Position } from '../../api/hiring.ts';
  import Modal from '../../parts/Modal.svelte';
  import { type Language, mailApi } from '../../shared/api/mail.ts';
  import { type Closing, type ClosingCandidate, pipeline } from '../../shared/api/pipeline.ts';
  import Composer from '../../shared/mail/Composer.svelte';
  import { MessageDraft } from '../../shared/mail/draft.svelte.ts';
  import { type Addressee, type OnProgress, PLACEHOLDERS } from '../../shared/mail/recipients.ts';
  import { capitalised, languageName } from '../../formats.ts';
  import { checkFinished } from '../../shared/mail/placeholders.ts';
  import SendLater from '../../shared/mail/SendLater.svelte';
  import { sendTime } from '../../shared/mail/sendTime.ts';
  import { languagesOf } from '../../shared/mail/templates.ts';
  import Select from '../../ui/Select.svelte';
  import { closingText as s, emailText, pipelineText } from '#messages';
  import Confirm from '../../ui/Confirm.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import { toast } from '../../ui/toast.svelte.ts';
  import { deletionDates } from '../positions/deletionDates.ts';

  interface Props {
    position: Position;
    ondone: () => Promise<void>;
    onclose: () => void;
  }
  let { position: given, ondone, onclose }: Props = $props();
  // Candidates in one request, so that a long list shows its progress.
  const BATCH = 250;
  const position = untrack(() => given);
  const { id } = position;
  const closes = position.state === 'open';
  const title = closes
    ? s.title({ position: position.title })
    : s.tellTitle({ position: position.title });
  let language = $state<Language>('en');
  let sendAt = $state<string>();
  const resource = new Resource(async () => {
    const [state, { groups }] = await Promise.all([pipeline.closing(id), pipeline.retention(id)]);

    // A position without a language has one text for each language of its candidates.
    const texts = [];
    for (const value of languagesOf(waitingIn(state))) {
      const name = value === (position.language ?? 'en') ? id : `${id}.${value}`;
      const draft = new MessageDraft('closing', name, (await mailApi.templates(value)).closing);
      texts.push({ value, label: capitalised(languageName(value)), draft });
    }
    language = texts[0]?.value ?? 'en';

    return { ...state, texts, deletions: deletionDates(groups, { isClosing: true }) };
  });
  const waitingIn = ({ items, not_told }: Closing): ClosingCandidate[] => [...items, ...not_told];
  let closing = $derived(resource.value);
  let texts = $derived(closing?.texts ?? []);
  let draft = $derived(texts.find(({ value }) => value === language)?.draft);
  let waiting = $derived(closing ? waitingIn(closing) : []);

  function addressee(one: ClosingCandidate): Addressee {
    const { obstacle, stage } = one;
    const listed = { ...one, badge: pipelineText.stages[stage] };
    if (obstacle) return { ...listed, note: s.notes.in_interview, selectable: 'never' };
    if (one.has_offer) return { ...listed, note: s.notes.offer, selectable: 'singly' };
    return listed;
  }
  function effects({
    interviews,
    sends_mail,
    deletions,
  }: Closing & { deletions: string[] }): string {
    const all = [s.stops];
    if (interviews > 0) all.push(s.cancels({ n: interviews }));
    if (interviews > 0 && !sends_mail) all.push(s.noCancellations);
    return [...all, ...deletions].join(' ');
  }
  async function finish(result = ''): Promise<void> {
    await ondone();
    toast.show(`${closes ? s.closed({ position: position.title }) : ''} ${result}`.trim());
    onclose();
  }
  async function close(): Promise<void> {
    await pipeline.close(id);
    await finish(waiting.length > 0 ? s.later : '');
  }
  // The composer checks only the text that it shows.
  function checkTexts(): void {
    for (const one of texts) {
      const { subject, text } = one.draft.message;
      const isEmpty = !subject.trim() || !text.trim();
      const errors = checkFinished({ subject, text }, PLACEHOLDERS);
      const problem = isEmpty ? emailText.unwritten : (errors.subject ?? errors.text);
      if (!problem) continue;

      language = one.value;
      throw new Error(problem);
    }
  }
  // The server skips those who were told, so trying again sends no second email.
  async function tell(chosen: Addressee[], emails: boolean, onprogress: OnProgress): Promise<void> {
    if (emails) checkTexts();

    // A colleague may have told or reinstated some or made an offer, and some may have withdrawn.
    let left = await pipeline.closing(id);
    const shown = new Map(waiting.map((one) => [one.person_id, one]));
    const isMoved = ({ person_id, has_offer }: ClosingCandidate): boolean =>
      shown.get(person_id)?.stage === 'rejected' || (has_offer && !shown.get(person_id)?.has_offer);
    const moved = left.items.filter(isMoved);
    const changed = chosen.find((one) => moved.some((other) => other.person_id === one.person_id));
    if (changed) throw new Error(s.changed({ name: changed.display_name }));
    const ids = new Set(chosen.map((one) => one.person_id));
    const chosenIn = (state: Closing): number =>
      waitingIn(state).filter((one) => ids.has(one.person_id)).length;
    const before = chosenIn(left);

    const timed = emails && sendAt ? { send_at: sendAt } : null;
    let done = 0;
    for (const text of texts) {
      const readers = chosen.filter((one) => one.language === text.value);
      const message = emails ? text.draft.message : null;
      while (readers.length > 0) {
        onprogress(done);
        const people = readers.splice(0, BATCH).map((one) => one.person_id);
        // Closing changes stages itself, so each request expects what the last response listed.
        const expected = waitingIn(left)
          .filter((one) => people.includes(one.person_id))
          .map(({ person_id, stage }) => ({ person_id, stage }));
        const body = { people: expected.map((one) => one.person_id), expected, message, ...timed };
        left = await pipeline.conclude(id, body);
        done += people.length;
      }
    }

    if (waitingIn(left).length === 0) for (const text of texts) text.draft.forget();
    const n = before - chosenIn(left);
    const result = timed
      ? emailText.held({ n, when: sendTime(timed.send_at) })
      : emailText[emails ? 'queued' : 'marked']({ n });
    const gone = chosen.length - before;
    await finish([before > 0 && result, gone > 0 && s.gone({ n: gone })].filter(Boolean).join(' '));
  }
</script>

{#if closing && position.may_decide && draft}
  {const state = $derived(closing)}
  <Composer
    {title}
    context={{ ...state, title: position.title, language }}
    people={waiting.map(addressee)}
    unselected={waiting.filter((one) => one.has_offer).map((one) => one.person_id)}
    {draft}
    send={{
      label: (n) => (closes ? s.actions.email : emailText.send)({ n }),
      run: (chosen, onprogress) => tell(chosen, true, onprogress),
    }}
    mark={{
      label: () => (closes ? s.actions.mark : emailText.mark),
      run: (chosen, onprogress) => tell(chosen, false, onprogress),
    }}
    skip={closes ? { label: () => s.actions.close, run: close } : null}
    ways={s.ways}
    danger={closes}
    {onclose}
  >
    {#snippet intro()}
      {#if closes}<p>{effects(state)}</p>{/if}
    {/snippet}
    {#snippet effect(way)}
      <p class="soft">
        {#if way === 'skip'}
          {s.later}
        {:else}
          {#if state.not_told.length > 0}{s.notTold({ n: state.not_told.length })}{/if}
          {#if state.items.length > 0}{s.active({ n: state.items.length })}{/if}
        {/if}
      </p>
    {/snippet}
    {#snippet template()}
      {#if texts.length > 1}
        <Select
          name="language"
          label={s.language}
          about={s.languages}
          options={texts}
          bind:value={language}
        />
      {/if}
    {/snippet}
    {#snippet timing()}<SendLater bind:sendAt />{/snippet}
  </Composer>
{:else if closing && closes}
  <Confirm {title} text={effects(closing)} action={s.actions.close} danger run={close} {onclose}>
    {#if waiting.length > 0}<p>{s.notDecider} {s.later}</p>{/if}
  </Confirm>
{:else if resource.settled}
  <Modal open {title} {onclose}>
    <Loaded {resource}><p>{position.may_decide ? s.allTold : s.notDecider}</p></Loaded>
  </Modal>
{/if}

<style>
  p {
    max-width: none;
  }
</style>
