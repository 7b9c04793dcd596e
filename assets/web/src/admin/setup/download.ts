// Which models to download, and the state of the download from the reports of the nodes.
import type { ModelKind, ModelStatus } from '../../shared/api/models.ts';
import type { OfferedModel } from '../api/setup.ts';

// A server with too little memory for a model gets it only on request.
export function installsByDefault(models: readonly OfferedModel[]): boolean {
  return models.length > 0 && models.every(({ choices }) => choices.some(({ fits }) => fits));
}

export function missingKinds(models: readonly ModelStatus[]): ModelKind[] {
  return models.filter(({ nodes }) => !nodes.some((node) => node.model)).map(({ kind }) => kind);
}

// The share of all bytes that has arrived, or null if nothing is being downloaded.
export function downloadedShare(models: readonly ModelStatus[]): number | null {
  let [done, total, isRunning] = [0, 0, false];
  for (const { nodes, choices } of models) {
    const progress = nodes.find((node) => node.state === 'downloading')?.progress;
    const model = nodes.find((node) => node.model)?.model;
    if (progress) {
      isRunning = true;
      done += progress.done_bytes;
      total += progress.total_bytes;
    } else if (model) {
      const { bytes } = choices.find(({ size }) => size === model.size) ?? model;
      done += bytes;
      total += bytes;
    }
  }
  return isRunning ? done / Math.max(total, 1) : null;
}
