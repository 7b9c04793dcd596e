<!-- A question that one press puts to the candidate. -->
<script lang="ts">
  import { guide as s } from '#messages';

  interface Props {
    text: string;
    // What it asks for, and who looks at that.
    about?: string;
    asked: boolean;
    onask: (text: string) => void;
  }
  let { text, about = '', asked, onask }: Props = $props();
</script>

<li>
  <div>
    <p>{text}</p>
    {#if about}<p class="small soft">{about}</p>{/if}
  </div>
  <button
    class="button"
    type="button"
    aria-label={asked ? s.askedNamed({ text }) : s.askNamed({ text })}
    aria-disabled={asked}
    onclick={() => !asked && onask(text)}>{asked ? s.asked : s.ask}</button
  >
</li>

<style>
  li {
    display: flex;
    align-items: flex-start;
    justify-content: space-between;
    gap: var(--s3);
  }
  div {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .button {
    flex: none;
  }
</style>
