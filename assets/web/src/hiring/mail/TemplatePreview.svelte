<!-- A template with sample data, laid out like the email. The CSP forbids the email's own styles. -->
<script lang="ts">
  import type { EmailText, Template } from '../../shared/api/mail.ts';
  import { dateTime } from '../../formats.ts';
  import { session } from '../../session.svelte.ts';
  import { emailTemplates as s } from '#messages';
  import { fill } from '../../shared/mail/placeholders.ts';

  interface Props {
    template: Template;
    text: EmailText;
    organisation: string;
  }
  let { template, text, organisation }: Props = $props();
  const sender = session.me?.display_name ?? '';
  const INTERVIEW = ['position', 'round', 'when', 'duration', 'interviewers'] as const;
  // What the server adds below the message.
  const DETAILS: Partial<Record<Template['name'], readonly (typeof INTERVIEW)[number][]>> = {
    application_confirmation: ['position'],
    application_receipt: ['position'],
    booking_link: ['position', 'round', 'duration'],
    invitation: INTERVIEW,
    update: INTERVIEW,
    reminder: INTERVIEW,
    cancellation: ['position', 'round', 'when'],
  };
  const HOUR_MS = 3_600_000;
  const when = dateTime(new Date((Math.ceil(Date.now() / HOUR_MS) + 24) * HOUR_MS).toISOString());
  let sample = $derived({ ...s.sample, organisation, sender, when });
  let allowed = $derived(
    Object.entries(sample).filter(([name]) => template.placeholders.includes(name)),
  );
  let email = $derived(fill(text, Object.fromEntries(allowed)));
  let info = $derived(s.templates[template.name]);
  let details = $derived(DETAILS[template.name]);
</script>

<figure aria-label={s.preview}>
  <figcaption>
    <p class="small soft">{s.preview}</p>
    <strong>{email.subject}</strong>
  </figcaption>
  <div class="stack email">
    <p class="organisation">{organisation}</p>
    <p class="message" dir="auto">{email.text.trim()}</p>
    {#if details}
      <dl>
        {#each details as detail (detail)}
          <div>
            <dt class="soft">{s.details[detail]}</dt>
            <dd>{sample[detail]}</dd>
          </div>
        {/each}
      </dl>
    {/if}
    <p class="action">{'button' in info ? info.button : s.reply({ name: sender })}</p>
  </div>
</figure>

<style>
  figure {
    margin: 0;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--round-big);
    overflow-wrap: anywhere;
  }
  figcaption {
    padding: var(--s3) var(--s5);
    background: var(--sunken);
  }
  .email {
    padding: var(--s5);
  }
  .organisation {
    color: var(--accent);
    font-size: var(--lead);
    font-weight: 600;
  }
  .message {
    white-space: pre-line;
  }
  dl {
    margin: 0;
    border-block-end: 1px solid var(--line);
  }
  dl div {
    display: grid;
    grid-template-columns: 6.5rem 1fr;
    padding-block: var(--s2);
    border-block-start: 1px solid var(--line);
  }
  dd {
    margin: 0;
  }
  .action {
    width: fit-content;
    padding: var(--s2) var(--s4);
    border-radius: var(--round);
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 600;
    cursor: default;
  }
</style>
