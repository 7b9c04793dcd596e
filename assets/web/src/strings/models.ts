// Screen text about the content and speech models on the operation page.
import type { ModelKind, NodeModel } from '../api/models.ts';

export const models = {
  title: 'Models',
  about: 'Both are optional and run on your own server.',
  aboutCluster: 'Install each once: the other nodes copy it.',
  offline: 'Installing without internet access',
  name: { content: 'Content model', speech: 'Speech model' } satisfies Record<ModelKind, string>,
  downloadOf: (size: string, hub: string): string => `${size} from ${hub}`,
  node: (id: number): string => `Node ${id}`,
  state: {
    absent: 'Not installed',
    installed: 'Installed',
    downloading: 'Downloading',
    copying: 'Copying from another node',
    waiting: 'Waiting for a copy from another node',
    removed: 'Deleted on this node',
    damaged: 'Damaged',
    unreachable: 'Not responding',
    unsupported: 'Runs an earlier release. Upgrade it to get the model.',
  } satisfies Record<NodeModel['state'], string>,
  at: (where: string, state: string): string => `${where}: ${state}`,
  progress: (step: string, done: string, total: string): string => `${step}, ${done} of ${total}`,
  verifying: 'Verifying…',
  inUse: (name: string): string => `${name} is in use`,
  failure: (where: string, why: string): string => `${where}: ${why}.`,
  install: (kind: ModelKind): string => `Install the ${kind} model`,
  replace: (kind: ModelKind): string => `Replace with the recommended ${kind} model`,
  installing: 'Installing…',
  started: (kind: ModelKind): string => `The ${kind} model is being downloaded.`,
  done: (kind: ModelKind): string => `The ${kind} model is installed and in use.`,
};
