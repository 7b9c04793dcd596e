// The state of the download of all models, from the reports of the nodes.
import type { ModelKind, ModelStatus } from '../api/models.ts';

export function missingKinds(models: readonly ModelStatus[]): ModelKind[] {
  return models.filter(({ nodes }) => !nodes.some((node) => node.model)).map(({ kind }) => kind);
}

// The share of all bytes that has arrived, or null if nothing is being downloaded.
export function downloadedShare(models: readonly ModelStatus[]): number | null {
  let [done, total, isRunning] = [0, 0, false];
  for (const { nodes, recommended } of models) {
    const progress = nodes.find((node) => node.state === 'downloading')?.progress;
    if (progress) {
      isRunning = true;
      done += progress.done_bytes;
      total += progress.total_bytes;
    } else if (nodes.some((node) => node.model)) {
      done += recommended.bytes;
      total += recommended.bytes;
    }
  }
  return isRunning ? done / Math.max(total, 1) : null;
}
