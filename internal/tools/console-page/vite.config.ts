import { defineConfig } from 'vite';

/** `npm run dev --prefix internal/tools/console-page` serves the page from its sources, with the API of a broker on this machine. */
export default defineConfig({
  base: './',
  build: {
    // Each file keeps its name until it changes, so browsers can keep it.
    assetsDir: 'assets',
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0,
    emptyOutDir: true,
  },
  server: { proxy: { '/api': 'http://127.0.0.1:9644' } },
});
