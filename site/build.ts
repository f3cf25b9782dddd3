import { copyFileSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build, serve } from 'vitepress';
import { writeApiPages } from './api.ts';
import { copyPages } from './pages.ts';

const site = import.meta.dirname;
const root = join(site, '..');
const pages = join(site, '.pages');

rmSync(pages, { recursive: true, force: true });
mkdirSync(join(pages, 'public'), { recursive: true });
copyPages(root, pages, await writeApiPages(root, pages));
// Its own bundle, because bundling it again would take longer than all the rest.
copyFileSync(join(site, 'node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js'), join(pages, 'public/mermaid.js'));
await build(site);
if (process.argv.includes('--serve')) await serve({ root: site });
