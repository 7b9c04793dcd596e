// Puts a model into FOLDER/KIND, and adds its installation steps to FOLDER/README.txt and its
// licences to FOLDER/NOTICES-models.txt. Installing it first verifies, converts and identifies it.
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { modelNotices, modelReadme } from './model-texts.mjs';

const [binary, folder, kind, source] = process.argv.slice(2);
if (!source) {
  console.error('usage: node packaging/add-model.mjs BINARY FOLDER KIND SOURCE');
  process.exit(2);
}

mkdirSync(join(folder, kind), { recursive: true });
const data = mkdtempSync(join(folder, 'data-'));
process.on('exit', () => rmSync(data, { recursive: true }));

function modelCommand(...args) {
  const variables = Object.entries(process.env).filter(([name]) => !name.startsWith('GREENROOM_'));
  const options = { env: Object.fromEntries(variables), stdio: ['ignore', 'pipe', 'inherit'] };
  try {
    return execFileSync(binary, ['--data-dir', data, 'model', ...args], options).toString();
  } catch (error) {
    console.error(error.message);
    process.exit(error.status ?? 1);
  }
}

modelCommand('install', kind, source);
const [model] = JSON.parse(modelCommand('list', '--json')).items;

// A speech model is one file, and the others are folders.
const path = kind === 'speech' ? join(kind, `${basename(source, '.bin')}.bin`) : kind;
renameSync(model.path, join(folder, path));
appendFileSync(join(folder, 'README.txt'), modelReadme(model, path));
appendFileSync(join(folder, 'NOTICES-models.txt'), modelNotices(model));
