// Runs one suite of gates against the built binary, and writes the report on it.
import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { behaviour } from './behaviour.mjs';
import { Gate } from './gate.mjs';
import { quality, sizes } from './quality.mjs';
import { soak } from './soak.mjs';
import { stress } from './stress.mjs';

const SUITES = { behaviour, stress, quality, soak, sizes };
// Whose thresholds have to be measured by whom.
const COVERS = { quality: ['behaviour', 'truth', 'quality', 'known'] };
const USAGE = `usage: bash tests/gates/run.sh ${Object.keys(SUITES).join('|')} [--minutes N]
    [--packages FOLDER]`;

function asked() {
  const options = {
    minutes: { type: 'string', default: '3' },
    packages: { type: 'string' },
  };
  try {
    const { values, positionals } = parseArgs({ allowPositionals: true, options });
    const minutes = Number(values.minutes);
    if (positionals.length !== 1 || !(positionals[0] in SUITES)) throw new Error('name one suite');
    if (!(minutes > 0)) throw new Error('--minutes is a number above 0');
    return { suite: positionals[0], ...values, minutes };
  } catch (fault) {
    console.error(`${fault.message}\n${USAGE}`);
    process.exit(2);
  }
}

const options = asked();
const { suite } = options;
if (!existsSync(process.env.GREENROOM_BIN ?? '')) {
  console.error('there is no binary to drive; run cargo build, or name one in GREENROOM_BIN');
  process.exit(2);
}
const gate = new Gate();
try {
  await SUITES[suite](gate, options);
  gate.forgotten(COVERS[suite] ?? [suite, ...(suite === 'behaviour' ? ['known'] : [])]);
} catch (fault) {
  const [what, why] = [String(fault.message), 'the suite could not go on'];
  gate.add({ suite, id: 'run', what, value: null, bound: 'a whole run', ok: false, why });
  console.error(fault);
}
process.exit(gate.report(suite) ? 0 : 1);
