import { readFileSync } from 'node:fs';
import { slug } from 'github-slugger';
import { type DefaultTheme, defineConfig, type MarkdownRenderer, type UserConfig } from 'vitepress';
import { repositoryUrl, siteUrl } from '../../scripts/publication/addresses.ts';
import { published } from '../published.ts';
import { miniSearch } from './search.ts';
import { sidebarOf } from './sidebar.ts';
import { labelTables } from './tables.ts';

const config: UserConfig<DefaultTheme.Config> = defineConfig({
  title: 'StreamBus',
  description: 'Event streams and job queues for Node, on a Kafka-compatible broker.',
  base: new URL(siteUrl).pathname,
  srcDir: '.pages',
  outDir: 'dist',
  cacheDir: 'node_modules/.cache',
  cleanUrls: true,
  ignoreDeadLinks: 'localhostLinks',
  ...(published && { sitemap: { hostname: siteUrl } }),
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  // The anchors of GitHub, so that a link works in both places.
  markdown: { anchor: { slugify: slug }, attrs: { disable: true }, config: configureMarkdown },
  vite: { build: { chunkSizeWarningLimit: 4000 } },
  // The methods and properties of a type, the settings and the subtasks of a guide are headings of the third level.
  transformPageData: ({ relativePath, frontmatter }) => {
    if (/^(api|guides)\/|-settings\.md$/.test(relativePath)) frontmatter['outline'] = [2, 3];
  },
  // Otherwise each of several hundred pages would repeat the list of all pages.
  metaChunk: true,
  themeConfig: {
    nav: [
      { text: 'Manual', link: '/contents' },
      { text: 'API', link: '/reference/api' },
    ],
    sidebar: sidebarOf(readFileSync(new URL('../.pages/contents.md', import.meta.url), 'utf8')),
    search: { provider: 'local', options: { detailedView: true, miniSearch } },
    socialLinks: published ? [{ icon: 'github', link: repositoryUrl }] : [],
  },
});

export default config;

function configureMarkdown({ core, renderer: { rules }, utils }: MarkdownRenderer): void {
  core.ruler.push('label-tables', ({ tokens }) => labelTables(tokens));
  // The rule of VitePress drops a table's attributes. The `tabindex` lets the keyboard scroll a wide one.
  rules['table_open'] = (tokens, index, _options, _env, renderer) =>
    `<table tabindex="0"${tokens[index] === undefined ? '' : renderer.renderAttrs(tokens[index])}>\n`;
  const { fence } = rules;
  rules.fence = (tokens, index, ...rest) => {
    const token = tokens[index];
    if (token?.info !== 'mermaid') return fence?.(tokens, index, ...rest) ?? '';
    return `<Diagram source="${encodeURIComponent(token.content)}" />`;
  };
  rules.code_inline = (tokens, index) => {
    // A long name, such as that of a setting or a metric, may wrap between its parts.
    const code = utils
      .escapeHtml(tokens[index]?.content ?? '')
      .replaceAll(/\S{25,}/g, (name) => name.replaceAll(/[._/](?=\w)/g, '$&<wbr>'))
      // A flag stays with its dashes.
      .replaceAll(/--\w+/g, '<span style="white-space: nowrap">$&</span>');
    // Vue would evaluate `{{ … }}`.
    return `<code v-pre>${code}</code>`;
  };
}
