<!-- A coach's comment, with its author, the words that it is about and its grade. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Schemas } from '../../../lib/api/schemas.ts';
  import BandBadge from '../../review/BandBadge.svelte';
  import Avatar from '../../../ui/Avatar.svelte';
  import { commentText as s } from '#messages';

  interface Props {
    comment: Schemas['CoachComment'];
    isOwn?: boolean;
    actions?: Snippet;
  }
  let { comment, isOwn = false, actions }: Props = $props();
</script>

<div class="comment" data-comment={comment.id}>
  <div class="top small">
    {#if comment.author}<Avatar name={comment.author} />{/if}
    <strong>{isOwn ? s.you : (comment.author ?? s.formerCoach)}</strong>
    {#if comment.band}
      <span><span class="hidden-text">{s.grade}</span> <BandBadge band={comment.band} /></span>
    {/if}
    {#if actions}<div class="actions">{@render actions()}</div>{/if}
  </div>
  {#if comment.quote}<p class="small soft quote">{s.on({ quote: comment.quote })}</p>{/if}
  <p class="text">{comment.text}</p>
</div>

<style>
  .comment {
    display: grid;
    gap: var(--s1);
    padding: var(--s3) var(--s4);
    border: 1px solid var(--line);
    border-radius: var(--round-big);
    background: var(--card);
    text-align: start;
    overflow-wrap: anywhere;
    break-inside: avoid;
  }
  .top,
  .actions {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
  }
  .actions {
    margin-inline-start: auto;
  }
  strong {
    font-weight: 580;
  }
  .quote {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
  }
  .text {
    font-size: var(--field-text);
    white-space: pre-line;
  }
</style>
