// Writes `#messages` for the type checker and the unit tests: the English catalogue, with a type
// for each message.
import { mkdirSync, writeFileSync } from 'node:fs';
import { argumentsOf, compiled, failOn, type Messages, readCatalogue } from './catalogue.ts';

const TYPES = { text: 'Argument', number: 'number', flag: 'boolean', choice: 'string' };

function typeOf(messages: string | Messages): string {
  if (typeof messages !== 'string') {
    const members = Object.entries(messages).map(
      ([key, one]) => `readonly ${JSON.stringify(key)}: ${typeOf(one)};`,
    );
    return `{\n${members.join('\n')}\n}`;
  }
  const values = [...argumentsOf(messages)].map(([name, kind]) => `${name}: ${TYPES[kind]}`);
  return values.length > 0 ? `(values: { ${values.join('; ')} }) => string` : 'string';
}

const { source, problems } = readCatalogue('.');
failOn(problems);
const groups = Object.entries(source).map(([name, group]) => {
  const json = JSON.stringify(JSON.stringify(compiled(group)));
  return `export const ${name} = toMessages(JSON.parse(${json})) as ${typeOf(group)};`;
});
const head = "import { type Argument, toMessages } from '../src/lib/messages/compiled.ts';";
mkdirSync('generated', { recursive: true });
writeFileSync('generated/messages.ts', [head, ...groups].join('\n'));
