<!-- In the guide: brings an earlier question's code back into the pad, if it has any. -->
<script lang="ts">
  import type { Id } from '../../api/types.ts';
  import type { Room } from '../../room/room.svelte.ts';
  import { padText, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { padApi } from './api.ts';

  interface Props {
    meeting: { room: Room; over: boolean; preferences: { pad: boolean } };
    questionId: Id | null;
  }
  let { meeting, questionId }: Props = $props();

  /** Null without code. After a failure, the pad's own list still offers the question. */
  async function label(question: Id): Promise<string | null> {
    const { items } = await padApi.questions(meeting.room.id);
    if (!items.some((code) => code.question_id === question)) return null;
    return padText.showInPad;
  }

  async function show(question: Id): Promise<void> {
    const { room, preferences } = meeting;
    const loaded = await import('./shared.svelte.ts').catch(() => null);
    if (!loaded) return toast.fail(t.errors.chunk);
    preferences.pad = true;
    await loaded.SharedPad.of(room, room.id).open(question);
  }
</script>

{#if questionId && !meeting.over}
  {#await label(questionId).catch(() => null) then text}
    {#if text}<p><Button onclick={() => show(questionId)}>{text}</Button></p>{/if}
  {/await}
{/if}
