<!-- Shows what the coaches will see of a practice, then hands it in. Mount it with `{#if}`. -->
<script lang="ts">
  import { ApiError, saying } from '../../../api/client.ts';
  import { dateTime } from '../../../formats.ts';
  import Modal from '../../../parts/Modal.svelte';
  import Notice from '../../../parts/Notice.svelte';
  import { sharesApi } from '../../api/shares.ts';
  import ShareContents from '../../share/ShareContents.svelte';
  import { memberText, t } from '#messages';
  import Button from '../../../ui/Button.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { memberApi, type OwnAssignment } from './api.ts';
  import { isOverdue } from './steps.ts';
  import { coachNames } from '../coachNames.ts';

  interface Props {
    assignment: OwnAssignment;
    interview: string;
    ondone: () => void;
    onclose: () => void;
  }
  let { assignment, interview, ondone, onclose }: Props = $props();
  const s = memberText.handIn;
  const preview = new Resource(() => sharesApi.preview(interview));

  let busy = $state(false);
  let problem = $state('');

  async function handIn(): Promise<void> {
    [busy, problem] = [true, ''];
    try {
      await memberApi.handIn(interview);
      ondone();
      onclose();
      toast.show(s.done);
    } catch (error) {
      const isRefused = error instanceof ApiError && error.code === 'conflict.state';
      problem = isRefused ? s.refused : saying(error);
    }
    busy = false;
  }
</script>

<Modal open wide title={s.title({ assignment: assignment.title })} {onclose}>
  <Loaded resource={preview}>
    {#snippet children(loaded)}
      {@const { unanswered, pending } = loaded.without_cv.review}
      {@const readers = s.included(coachNames(assignment.coaches))}
      {#if unanswered.length > 0 || isOverdue(assignment)}
        <Notice kind="warn">
          <div class="stack tight">
            {#if isOverdue(assignment)}<p>{s.late({ when: dateTime(assignment.due_at) })}</p>{/if}
            {#if unanswered.length > 0}
              <p>{s.unanswered({ count: unanswered.length })}</p>
              <ul class="bullets">
                {#each unanswered as { question_id, text } (question_id)}<li>{text}</li>{/each}
              </ul>
            {/if}
          </div>
        </Notice>
      {/if}
      {#if assignment.rounds.length > 0}<p>
          {s.round({ number: assignment.rounds.length + 1 })}
        </p>{/if}
      <ShareContents preview={loaded} {readers} withCv={false} withName fixed />
      {#if pending > 0}<p class="small soft">{s.pending}</p>{/if}
      <p class="small soft">{s.later}</p>
      <div class="stack tight pinned">
        {#if problem}<Notice kind="bad" text={problem} />{/if}
        <div class="row">
          <Button onclick={onclose}>{t.cancel}</Button>
          <Button variant="primary" {busy} onclick={handIn}>{memberText.steps.handIn}</Button>
        </div>
      </div>
    {/snippet}
  </Loaded>
</Modal>

<style>
  /* An open preview is longer than the window. */
  .pinned {
    position: sticky;
    inset-block-end: 0;
    margin-block-end: calc(-1 * var(--s3));
    padding-block: var(--s3);
    border-block-start: 1px solid var(--line);
    background: var(--card);
  }
  :global(dialog):has(.pinned) {
    scroll-padding-block-end: 5rem;
  }
  .row {
    justify-content: flex-end;
  }
  li {
    overflow-wrap: anywhere;
  }
</style>
