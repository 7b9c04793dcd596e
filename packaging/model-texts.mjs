// The installation steps and licence notices of a packed model, which is an item of
// `greenroom model list --json`.
import { notice } from './linked.mjs';

const DEBERTA = { licence: 'MIT', holders: ['Microsoft Corporation (DeBERTa)'] };
const LARGE = {
  ...DEBERTA,
  sha256: '2031ec34340911b2cecf4f95f5e24db91b2a5d7ea0fa1e704e9cd6d61585e477',
  credit: `MoritzLaurer/deberta-v3-large-zeroshot-v2.0 is under the MIT licence.
Part of its training data is licensed for non-commercial use.`,
};
const SMALL = {
  ...DEBERTA,
  sha256: '06d6fd89edd4f97816831626daafbdb0b029cf63bae8edc0bccab1d64e2e7707',
  credit: `MoritzLaurer/DeBERTa-v3-base-mnli-fever-anli is under the MIT licence.
Part of its training data (ANLI) is licensed for non-commercial use.`,
};
const OTHER_CONTENT = {
  ...DEBERTA,
  credit: `This content model is not a recommended one, so check its publisher's terms.
It is based on DeBERTa, which is under the MIT licence.`,
};
const ENCODER = {
  licence: 'Apache-2.0',
  holders: [],
  credit: `sentence-transformers/all-mpnet-base-v2 is under the Apache License 2.0.
Part of its training data (MS MARCO) is licensed for non-commercial use.`,
};
const PARAKEET = {
  licence: 'CC-BY-4.0',
  holders: [],
  credit: `Parakeet TDT 0.6B v3 (https://huggingface.co/nvidia/parakeet-tdt-0.6b-v3) is by NVIDIA, and licensed
under CC BY 4.0 (https://creativecommons.org/licenses/by/4.0/), without warranty.
This copy is modified: Greenroom converted its weights to 8-bit integers.`,
};
const WHISPER = [
  {
    licence: 'MIT',
    holders: ['2022 OpenAI (Whisper)'],
    credit: 'Whisper is by OpenAI, under the MIT licence. This copy was converted to the ggml format.',
  },
  {
    licence: 'Apache-2.0',
    holders: [],
    credit: 'OpenAI publishes the Whisper weights on Hugging Face under the Apache License 2.0.',
  },
];
const VOICE = {
  licence: 'MIT',
  holders: ['the authors of rhasspy/piper-voices'],
  credit: `The voice en_US-ljspeech-medium is from rhasspy/piper-voices, under the MIT licence.
It was trained on LJ Speech (https://keithito.com/LJ-Speech-Dataset/), which is in the public domain.`,
};
const OTHER_VOICE = { ...VOICE, credit: "This voice is not the recommended one, so check its publisher's terms." };
const COMPANIONS = { encoder: ENCODER, contradiction: SMALL };

function parts({ kind, name, sha256, companions }) {
  if (kind === 'speech') return name.startsWith('parakeet') ? [PARAKEET] : WHISPER;
  if (kind === 'voice') return [name === 'en_US-ljspeech-medium' ? VOICE : OTHER_VOICE];

  const main = [LARGE, SMALL].find((part) => part.sha256 === sha256) ?? OTHER_CONTENT;
  return [main, ...companions.map((folder) => COMPANIONS[folder])];
}

export function modelNotices(model) {
  const text = ({ credit, licence, holders }) => `${credit}\n\n${notice(licence, holders)}\n\n`;
  return parts(model).map(text).join('');
}

export function modelReadme(model, path) {
  const copy = `/var/tmp/${model.kind}-model`;
  const credits = parts(model).map(({ credit }) => credit);
  const alternative = model.companions.includes('contradiction')
    ? 'With 2 GB of memory or less, copy only content/contradiction, the small model.\n'
    : '';

  return `
Install the ${model.kind} model from this folder. In a cluster, one node is enough.
     sudo cp -rT ${path} ${copy} && sudo chmod -R a+rX ${copy}
     sudo -u greenroom greenroom model install ${model.kind} ${copy}
     sudo rm -r ${copy}
${alternative}
${credits.join('\n')}
The licence texts are in NOTICES-models.txt.
`;
}
