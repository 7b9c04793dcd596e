<!-- Sends an offer's letter with its files and its date, or records that it was sent elsewhere. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { documentListText, offerText as s } from '#messages';
  import { dateTime } from '../../formats.ts';
  import Notice from '../../parts/Notice.svelte';
  import ProgressBar from '../../ui/ProgressBar.svelte';
  import TextField from '../../ui/TextField.svelte';
  import type { EmailText } from '../api/mail.ts';
  import { currentLetter, type Offer, offers } from '../api/offers.ts';
  import { fileRefusals } from '../cv/cvFile.ts';
  import Composer from '../mail/Composer.svelte';
  import { MessageDraft } from '../mail/draft.svelte.ts';
  import type { Recipient } from '../mail/mailing.ts';
  import type { MailContext } from '../mail/recipients.ts';
  import { DAYS_TO_ANSWER, isOverdue, localDay } from './answerDate.ts';
  import Attachments from './Attachments.svelte';
  import { signedAnew } from './signature.ts';

  interface Props {
    position: string;
    recipient: Recipient;
    offer: Offer;
    context: MailContext;
    template: EmailText;
    // Gets the sentence that confirms it.
    onsent: (result: string) => Promise<void>;
    onclose: () => void;
  }
  const props: Props = $props();
  const { position, recipient, offer, context, template, onsent, onclose } = untrack(() => ({
    ...props,
  }));
  const name = recipient.display_name;
  const path = { id: position, person: recipient.person_id };
  const last = currentLetter(offer);
  const hasArrived = last && !['failed', 'skipped'].includes(last.email?.status ?? '');
  const draft = new MessageDraft(
    'email',
    `${position}.${path.person}.offer`,
    last?.email ? signedAnew(last.email, last.by) : template,
  );

  // A runner-up may have been rejected, which the letter should not ignore.
  const earlier = last ? undefined : recipient.sent.find(({ mail }) => mail === 'sent');
  const keepsDate = last && !isOverdue(last.answer_by, Date.now());
  let answerBy = $state(keepsDate ? last.answer_by : localDay(Date.now(), DAYS_TO_ANSWER));
  let files = $state.raw<File[]>([]);
  // A letter that replaces another has its own files. One that never arrived is sent again whole.
  let kept = $state.raw(hasArrived ? [] : (last?.files ?? []));
  let share = $state<number>();

  async function store(email: EmailText | null): Promise<void> {
    if (!answerBy || (email && isOverdue(answerBy, Date.now()))) throw new Error(s.needDate);

    const body = {
      email: email && { subject: email.subject, text: email.text },
      answer_by: answerBy,
      replaces: offer.current_letter,
      keep: kept.map(({ id }) => id),
    };
    try {
      await offers.send(path, body, files, (sent) => (share = sent));
    } catch (error) {
      const reasons = fileRefusals(error, files.length) ?? [];
      const named = files.flatMap((file, n) => {
        const reason = reasons[n];
        return reason ? [documentListText.notAdded({ name: file.name, reason })] : [];
      });
      throw named.length > 0 ? new Error(named.join(' '), { cause: error }) : error;
    } finally {
      share = undefined;
    }

    draft.forget();
    await onsent((email ? s.sending : s.recorded)({ name }));
  }
</script>

<Composer
  title={(last ? s.titleAgain : s.title)({ name })}
  {context}
  people={[recipient]}
  unselected={[]}
  {draft}
  send={{
    label: () => (files.length + kept.length > 0 ? s.send : s.sendBare),
    run: () => store(draft.message),
  }}
  mark={{ label: () => s.mark, run: () => store(null) }}
  skip={null}
  {onclose}
>
  {#snippet intro()}
    {#if hasArrived}
      <Notice text={s.replaces({ when: dateTime(last.at) })} />
    {:else if earlier}
      <Notice text={s.lastEmail({ when: dateTime(earlier.at), subject: earlier.subject })} />
    {/if}
    <div class="columns">
      <Attachments earlier={last?.files ?? []} bind:files bind:kept />
      <TextField
        name="answerBy"
        type="date"
        label={s.answerBy}
        about={context.sends_mail ? s.answerByAbout : s.answerByNoMail}
        bind:value={answerBy}
      />
    </div>
  {/snippet}
  {#snippet timing()}
    {#if share !== undefined}<ProgressBar
        label={s.uploading}
        {...share < 1 ? { share } : {}}
      />{/if}
  {/snippet}
</Composer>

<style>
  .columns {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 19rem), 1fr));
    align-items: start;
    gap: var(--s3) var(--s5);
  }
</style>
