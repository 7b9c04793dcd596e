// How the pages become files that the server embeds: a script and a style sheet per page, no
// outside address.
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig, type Plugin } from 'vite';
import { supportedBrowsers, TARGETS } from './build/browsers.ts';
import { font } from './build/font.ts';
import { messages } from './build/messages/plugin.ts';
import { pdfjs } from './build/pdfjs.ts';
import { runtimes } from './build/runtimes.ts';

// Error messages of the framework and the bundler end in an address of their documentation. The
// product names no outside address, so that only the message's own name stays.
function withoutDocumentationLinks(): Plugin {
  return {
    name: 'without-documentation-links',
    generateBundle(_options, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type === 'chunk')
          file.code = file.code.replace(/https:\/\/(svelte)\.dev\/e\/|https:\/\/(rolldown)\.rs\//g, '$1$2: ');
      }
    },
  };
}

export default defineConfig({
  plugins: [svelte(), messages(), withoutDocumentationLinks(), supportedBrowsers(), runtimes(), pdfjs(), font()],
  build: {
    target: TARGETS,
    // A data: image would be allowed, a data: script would not; keeping all as files makes one rule
    // of it.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    rolldownOptions: {
      output: {
        codeSplitting: {
          groups: [
            // The shell is always needed whole, so it is one request.
            { name: 'shell', tags: ['$initial'] },
            // Each control that many pages use would be a script and a style sheet of its own. A lower
            // count saves more requests, but adds bytes to the room, which is the largest page.
            { name: 'controls', test: /\/src\/(ui|parts|lib)\/|\/@lucide\//, minShareCount: 14 },
          ],
        },
      },
    },
  },
  // What runs beside the page is a file of its own, under a name that an upgrade does not change.
  worker: { format: 'es', rolldownOptions: { output: { entryFileNames: '[name].js' } } },
  server: {
    proxy: {
      '/api': { target: process.env['GREENROOM_URL'] ?? 'http://127.0.0.1:8080', ws: true },
      '/runner': { target: process.env['GREENROOM_URL'] ?? 'http://127.0.0.1:8080' },
    },
  },
});
