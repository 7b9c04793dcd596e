<!-- Asks for the details that an answer lacks, and adds the replies to the question's cue notes. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { ApiError, saying } from '../../api/client.ts';
  import { http } from '../../lib/api/http.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import FormDialog from '../../ui/FormDialog.svelte';
  import TextField from '../../ui/TextField.svelte';
  import type { ReviewedAnswer } from '../api/review.ts';
  import { notesOf } from '../questions/notes.svelte.ts';
  import { adviceText } from '#messages';
  import { replyIn, withReplies } from './cueLines.ts';

  interface Props {
    interview: string;
    answer: ReviewedAnswer;
    // Whether saving starts the retry.
    retries: boolean;
    onsaved: () => void;
    onclose: () => void;
  }
  let { interview, answer, retries, onsaved, onclose }: Props = $props();
  const s = adviceText.details;
  // Four replies leave room for other notes.
  const REPLY_MAX = 300;
  const form = new Form();
  const prompts = untrack(() => answer.feedback.next.prompts ?? []);
  const lines = $state(prompts.map((prompt) => ({ ...prompt, earlier: '', reply: '' })));

  async function loadNotes(): Promise<ReturnType<typeof notesOf>> {
    const path = { id: interview, question_id: answer.question_id };
    const stored = await http.get('/interviews/{id}/questions/{question_id}/preparation', { path });
    if (!stored.id) throw new Error(s.unlisted);
    const notes = notesOf(stored.id);
    notes.receive(stored.notes);
    return notes;
  }

  // Shows the replies of an earlier round.
  onMount(async () => {
    try {
      const notes = await loadNotes();
      for (const line of lines.filter(({ reply }) => !reply)) {
        line.reply = line.earlier = replyIn(notes.text, line.cue);
      }
    } catch (error) {
      form.problem = { text: error instanceof ApiError ? s.notLoaded : saying(error) };
    }
  });

  async function save(): Promise<void> {
    const notes = await loadNotes();
    const before = notes.text;
    notes.edit(withReplies(before, lines));
    await notes.close();
    if (notes.problem) {
      const { problem } = notes;
      notes.edit(before);
      throw new Error(problem);
    }
    onsaved();
  }
</script>

<FormDialog
  title={s.title}
  action={retries ? s.save : s.saveOnly}
  {form}
  checks={{ reply0: lines.some(({ reply }) => reply.trim()) ? undefined : s.needed }}
  run={save}
  {onclose}
>
  <p class="soft">{s.about}</p>
  {#each lines as line, at (at)}
    <TextField
      name="reply{at}"
      label={line.question}
      maxlength={REPLY_MAX}
      autocomplete="off"
      error={form.errors[`reply${at}`]}
      bind:value={line.reply}
    />
  {/each}
</FormDialog>
