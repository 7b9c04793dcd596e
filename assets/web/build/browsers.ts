// The oldest supported browsers (docs/handbook/browsers.md), and a build step that enforces them.
import type { Plugin, Rolldown } from 'vite';

// Vite compiles newer JavaScript and CSS syntax down to these.
export const TARGETS = ['chrome111', 'edge111', 'firefox125', 'safari16.2', 'ios16.2'];

// What one of them lacks and Vite cannot compile away. `lib` in tsconfig.json already rules out
// JavaScript functions after ES2023, but not newer DOM functions.
const UNSUPPORTED = {
  js: [
    /\(\?<[=!]/,
    /\b(AbortSignal\.any|URL\.(canParse|parse)|requestIdleCallback|(Dec|C)ompressionStream)\b/,
    /\.(checkVisibility|(show|hide|toggle)Popover|startViewTransition|setHTMLUnsafe)\(/,
  ],
  css: [/\blight-dark\(/, /@(starting-style|scope|property)\b/, /:(user-invalid|popover-open)/],
};

// Features that a package tests for before it uses them. Other code in its chunk may not use them.
const GUARDED = [{ feature: 'requestIdleCallback', by: '/node_modules/@codemirror/language/' }];

function withoutGuarded({ code, modules }: Rolldown.OutputChunk): string {
  return GUARDED.reduce((text, { feature, by }) => {
    const users = Object.entries(modules).filter(([, module]) => module.code?.includes(feature));
    const isGuarded = users.length > 0 && users.every(([id]) => id.includes(by));
    return isGuarded ? text.replaceAll(feature, '') : text;
  }, code);
}

// Fails the build if a file uses such a feature.
export function supportedBrowsers(): Plugin {
  return {
    name: 'supported-browsers',
    enforce: 'post',
    generateBundle(_options, bundle) {
      for (const file of Object.values(bundle)) {
        const text = file.type === 'chunk' ? withoutGuarded(file) : String(file.source);
        const kind = file.fileName.endsWith('.css') ? 'css' : 'js';
        const found = UNSUPPORTED[kind].map((pattern) => pattern.exec(text)).find(Boolean);
        if (found) this.error(`${file.fileName} uses ${found[0]}, which a supported browser lacks`);
      }
    },
  };
}
