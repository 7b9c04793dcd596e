// Screen text about the content and speech models.
import type { ModelChoice, ModelKind, NodeModel } from '../../shared/api/models.ts';

const LABELS: Record<string, string> = {
  large: 'Large',
  small: 'Small',
  parakeet: 'Parakeet',
  base: 'Whisper',
};
const named = (size: string): string =>
  `${['large', 'small'].includes(size) ? size : LABELS[size]} model`;

export const models = {
  title: 'Models',
  about: 'Both are optional and run on your own server.',
  aboutCluster: 'Install each once: the other nodes copy it.',
  offline: 'Installing without internet access',
  name: { content: 'Content model', speech: 'Speech model' } satisfies Record<ModelKind, string>,
  downloadOf: (size: string, hub: string): string => `${size} from ${hub}`,
  memory: (size: string): string => `about ${size} of memory`,
  size: ({ size, recommended }: ModelChoice): string =>
    `${LABELS[size]}${recommended ? ' (recommended)' : ''}`,
  sizeAbout: {
    large: 'Recognises more of the points in long, spoken answers.',
    small: 'Faster and needs less memory, but misses more points.',
    parakeet: 'Far fewer errors, above all with accents, but only 25 European languages.',
    base: 'Smaller and knows about 100 languages, but makes more errors.',
  } as Record<string, string>,
  tooLarge: (size: string, needed: string, inCluster: boolean): string =>
    `The ${named(size)} needs a server with ${needed} of memory. ${inCluster ? 'A node' : 'This one'} has less.`,
  licence: (name: string, licence: string): string => `${name} · Licence: ${licence}`,
  credit: 'Languages, source and licence',
  otherLanguage: 'This server’s spoken language is not set to one of them.',
  companions: 'Other models included',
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
  install: (size: string): string => `Install the ${named(size)}`,
  upgrade: (size: string): string => `Upgrade to the ${named(size)}`,
  switchTo: (size: string): string => `Switch to the ${named(size)}`,
  meanwhile:
    'The current model stays in use until the new one is ready. Earlier results do not change.',
  started: (kind: ModelKind): string => `The ${kind} model is being downloaded.`,
  done: (kind: ModelKind): string => `The ${kind} model is installed and in use.`,
};
