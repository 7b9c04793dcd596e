// Keeps text out of the scripts, so that all languages share them. Each `import()` first loads one
// file, `assets/LANGUAGE/HASH.json`, with the messages that its script uses.
import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { type Catalogue, compiled, failOn, readCatalogue } from './catalogue.ts';
import { split } from './split.ts';
import { selected, unused, usedPaths } from './usage.ts';

const MESSAGES_IMPORT = /import\s*\{([^}]*)\}\s*from\s*['"]#messages['"];?/g;
// The first form is the argument of Vite's preload helper, which calls it after the style sheets.
const LAZY_IMPORT = /\(\) => import\("([^"]+)"\)(?=, __VITE_PRELOAD__)|\bimport\("([^"]+)"\)/g;

// Replaces the import with lookups, and maps each local name to its group.
function withGroups(code: string): { code: string; groups: Map<string, string> } {
  const groups = new Map<string, string>();
  for (const [, names = ''] of code.matchAll(MESSAGES_IMPORT)) {
    for (const [, name = '', local] of names.matchAll(/(\w+)(?:\s+as\s+(\w+))?/g))
      groups.set(local ?? name, name);
  }
  const lookups = [...groups].map(
    ([local, name]) => `const ${local} = /* @__PURE__ */ __group('${name}');`,
  );
  const loader = "import { group as __group } from '/src/lib/messages/load.ts';";
  return { code: loader + lookups.join('') + code.replaceAll(MESSAGES_IMPORT, ''), groups };
}

// Writes these messages in every language, under one name.
function emit(
  context: Rolldown.PluginContext,
  catalogue: Catalogue,
  paths: string[],
  written: Set<string>,
): string {
  const files = [...catalogue.languages].map(([language, messages]) => ({
    language,
    source: JSON.stringify(selected(messages, paths)),
  }));
  const name = createHash('sha256').update(JSON.stringify(files)).digest('hex').slice(0, 10);
  for (const { language, source } of written.has(name) ? [] : files) {
    context.emitFile({ type: 'asset', fileName: `assets/${language}/${name}.json`, source });
  }
  written.add(name);
  return name;
}

export function messages(): Plugin {
  let root = '';
  // Only a build has one. The development server reads it again for each page.
  let catalogue: Catalogue | undefined;
  let shellFile = 'all';
  let parts: Map<string, string[]> | undefined;
  const used = new Map<string, string[]>();
  const written = new Set<string>();
  return {
    name: 'messages',
    enforce: 'post',
    config: () => ({ optimizeDeps: { exclude: ['#messages'] } }),
    configResolved(config) {
      root = config.root;
      if (config.command === 'build') catalogue = readCatalogue(root);
    },
    buildStart: () => failOn(catalogue?.problems ?? []),
    configureServer({ middlewares }) {
      middlewares.use('/assets', ({ url = '' }, response, next) => {
        const all = readCatalogue(root).languages.get(url.split('/')[1] ?? '');
        if (all) response.end(JSON.stringify(compiled(all)));
        else next();
      });
    },
    transform(original, id) {
      if (original.search(MESSAGES_IMPORT) < 0) return null;
      const { code, groups } = withGroups(original);
      if (catalogue) used.set(id, usedPaths(original, groups, catalogue.source));
      return { code, map: null };
    },
    renderStart() {
      const paths = unused(catalogue?.source ?? {}, new Set([...used.values()].flat()));
      failOn(paths.map((path) => `messages/en: ${path} is not used`));
    },
    renderChunk(code, { fileName, isEntry }, _options, { chunks }) {
      parts ??= split(
        new Map(
          Object.entries(chunks).map(([name, { isEntry, imports, dynamicImports, moduleIds }]) => [
            name,
            {
              isEntry,
              imports,
              dynamicImports,
              paths: moduleIds.flatMap((id) => used.get(id) ?? []),
            },
          ]),
        ),
      );
      const fileOf = (chunk: string): string => {
        const paths = parts?.get(chunk);
        if (!paths || !catalogue)
          return this.error(`${fileName} imports ${chunk}, which is unknown`);
        return paths.length > 0 ? emit(this, catalogue, paths, written) : '';
      };
      if (isEntry) shellFile = fileOf(fileName);
      return code.replaceAll(LAZY_IMPORT, (whole, deferred?: string, direct?: string) => {
        const file = fileOf(posix.join(posix.dirname(fileName), deferred ?? direct ?? ''));
        if (file === '') return whole;
        return deferred
          ? `withMessages("${file}", ${whole})`
          : `withMessages("${file}", () => ${whole})()`;
      });
    },
    transformIndexHtml: () => [
      { tag: 'meta', attrs: { name: 'messages', content: shellFile }, injectTo: 'head' },
    ],
  };
}
