// ESLint rules for the files that tests/lint.sh selects. Paths are relative to the repository.
// Types are checked by svelte-check and tsc in the web step, so no rule here needs them.
import js from '@eslint/js';
import { defineConfig } from 'eslint/config';
import svelte from 'eslint-plugin-svelte';
import globals from 'globals';
import ts from 'typescript-eslint';
import { layers } from './layers.mjs';

export default defineConfig(
  js.configs.recommended,
  ts.configs.recommended,
  svelte.configs.recommended,
  {
    rules: {
      eqeqeq: ['error', 'always', { null: 'ignore' }],
      '@typescript-eslint/no-unused-vars': [
        'error',
        { argsIgnorePattern: '^_', ignoreRestSiblings: true },
      ],
    },
  },
  {
    files: ['**/*.svelte', '**/*.svelte.ts', '**/*.svelte.js'],
    languageOptions: { parserOptions: { parser: ts.parser } },
  },
  {
    files: ['assets/web/src/**'],
    plugins: { greenroom: { rules: { layers } } },
    rules: { 'greenroom/layers': 'error' },
  },
  {
    files: ['assets/web/src/**'],
    ignores: ['assets/web/src/lib/storage.ts', 'assets/web/src/lib/api/http.ts'],
    rules: {
      'no-restricted-globals': [
        'error',
        { name: 'localStorage', message: 'Use lib/storage.ts.' },
        { name: 'sessionStorage', message: 'Use lib/storage.ts.' },
      ],
      'no-restricted-imports': [
        'error',
        {
          patterns: [
            {
              regex: '/api/send\\.ts$',
              importNames: ['send'],
              message: 'Use lib/api/http.ts, which is typed by route.',
            },
          ],
        },
      ],
    },
  },
  // The type checker finds undefined names in components, and knows the DOM's types too.
  { files: ['**/*.svelte'], rules: { 'no-undef': 'off' } },
  // Browser tests run in Node and pass functions to the page, so they use both sets of names.
  {
    files: [
      'assets/web/src/**',
      'assets/web/public/**',
      'tests/browser/**',
      'tests/bench/busy_room.mjs',
      'tests/bench/first_sound.mjs',
      'tests/bench/key_points.mjs',
      'tests/bench/next_question.mjs',
      'tests/speech/microphone.mjs',
    ],
    languageOptions: { globals: globals.browser },
  },
  { files: ['assets/web/public/**'], languageOptions: { globals: globals.audioWorklet } },
  {
    ignores: ['assets/web/src/**', 'assets/web/public/**'],
    languageOptions: { globals: globals.node },
  },
);
