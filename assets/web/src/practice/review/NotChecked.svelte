<!-- Why an answer has no grade, and what can be done about it. -->
<script lang="ts">
  import { http } from '../../lib/api/http.ts';
  import { demoHeaders } from '../../lib/demoKey.ts';
  import { session } from '../../session.svelte.ts';
  import type { ReviewedAnswer } from '../api/review.ts';
  import { notCheckedText as s } from '#messages';

  type Reason = keyof typeof s.reasons;

  let { answer }: { answer: ReviewedAnswer } = $props();
  const isAdmin = session.me?.role === 'admin';

  // Null if the reason lies with the server.
  let ofAnswer = $derived.by((): Reason | null => {
    if (answer.feedback.next.kind === 'language') return 'language';
    if (answer.points.length === 0) return answer.can_choose_points ? 'choosePoints' : 'noPoints';
    // The reader of a share link can do nothing about it, and may have no account.
    return answer.analysis ? null : 'unknown';
  });
  let reason = $derived(ofAnswer ?? askServer().catch((): Reason => 'unknown'));

  async function askServer(): Promise<Reason> {
    if ((await http.get('/me/practice-kits')).checks_content) return 'missed';
    if (await isInstalling()) return 'installing';
    return (await isDemo()) ? 'demo' : 'noModel';
  }

  // Only admins can see an installation.
  async function isInstalling(): Promise<boolean> {
    if (!isAdmin) return false;
    const { items } = await http.get('/admin/models');
    const nodes = items.find(({ kind }) => kind === 'content')?.nodes ?? [];
    return nodes.some(({ state }) => ['downloading', 'copying', 'waiting'].includes(state));
  }

  // The key may be left from a demo that ran at this address earlier.
  async function isDemo(): Promise<boolean> {
    const headers = demoHeaders();
    if (Object.keys(headers).length === 0) return false;
    return (await http.get('/setup', { headers })).demo_accounts !== undefined;
  }
</script>

{#await reason then found}
  <span data-not-checked={found}>
    {s.reasons[found]}
    {#if isAdmin && (found === 'noModel' || found === 'demo')}
      <a href="/operation#models">{s.install}</a>
    {/if}
  </span>
{/await}
