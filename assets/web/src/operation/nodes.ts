// What the picture of a cluster says: which node answers, and how many more may fail.
import type { ClusterNode, Overview } from '../api/types.ts';

// From here on the server warns as well: a restart is over by then.
const SILENT_MS = 15_000;

export type Stand = 'leads' | 'answers' | 'silent' | 'untold' | 'learns' | 'awaited';

export interface Strength {
  voters: number;
  // Those of them that are not heard of.
  lost: number;
  // How many of the others may fail before nothing is written.
  spare: number;
}

// Whether the server reports that a node does not count.
export function isOut({ state }: ClusterNode): boolean {
  return ['unreachable', 'reverted', 'cloned', 'diverged'].includes(state ?? '');
}

export function standOf(node: ClusterNode, { cluster, node: teller }: Overview): Stand {
  if (node.role === 'leader') return 'leads';
  if (node.role === 'outside') return 'awaited';
  // Only the leader hears from the others.
  if (teller !== cluster.leader) return 'untold';
  if (isOut(node)) return 'silent';
  if (node.last_contact_ms === null || node.last_contact_ms >= SILENT_MS) return 'silent';
  return node.role === 'learner' ? 'learns' : 'answers';
}

// Null where whoever tells does not know.
export function strengthOf(overview: Overview): Strength | null {
  if (overview.node !== overview.cluster.leader) return null;
  const votes = overview.cluster.nodes.filter(({ role }) => role === 'leader' || role === 'voter');
  const lost = votes.filter((node) => standOf(node, overview) === 'silent').length;
  const needed = Math.floor(votes.length / 2) + 1;
  return { voters: votes.length, lost, spare: Math.max(0, votes.length - lost - needed) };
}

// Whether no other machine can join, because the leader names an address that only its own machine reaches.
export function isOnlyHere({ cluster }: Overview): boolean {
  const leader = cluster.nodes.find(({ id }) => id === cluster.leader);
  return /^(127\.|localhost:|\[::1\])/.test(leader?.address ?? '');
}
