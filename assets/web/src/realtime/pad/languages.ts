// The languages that the pad offers. Each one's highlighting is loaded on demand.
import type { Extension } from '@codemirror/state';
import { padText } from '#messages';

interface Language {
  name: string;
  indent: string;
  load?: () => Promise<Extension>;
}

const TWO = '  ';
const FOUR = '    ';
const javascript = () => import('@codemirror/lang-javascript');
const cpp = async () => (await import('@codemirror/lang-cpp')).cpp();

export const LANGUAGES: ReadonlyMap<string, Language> = new Map(
  Object.entries({
    python: {
      name: 'Python',
      indent: FOUR,
      load: async () => (await import('@codemirror/lang-python')).python(),
    },
    javascript: {
      name: 'JavaScript',
      indent: TWO,
      load: async () => (await javascript()).javascript(),
    },
    typescript: {
      name: 'TypeScript',
      indent: TWO,
      load: async () => (await javascript()).javascript({ typescript: true }),
    },
    sql: {
      name: 'SQL',
      indent: TWO,
      async load() {
        const { sql, SQLite } = await import('@codemirror/lang-sql');
        return sql({ dialect: SQLite });
      },
    },
    c: { name: 'C', indent: FOUR, load: cpp },
    cpp: { name: 'C++', indent: FOUR, load: cpp },
    go: { name: 'Go', indent: '\t', load: async () => (await import('@codemirror/lang-go')).go() },
    java: {
      name: 'Java',
      indent: FOUR,
      load: async () => (await import('@codemirror/lang-java')).java(),
    },
    rust: {
      name: 'Rust',
      indent: FOUR,
      load: async () => (await import('@codemirror/lang-rust')).rust(),
    },
    text: { name: padText.plainText, indent: FOUR },
  }),
);

/** A kit or an API client may name any other language. */
export function languageName(language: string): string {
  return LANGUAGES.get(language)?.name ?? language;
}
