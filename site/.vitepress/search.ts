import type { DefaultTheme } from 'vitepress';

/**
 * How the search indexes and ranks sections. VitePress sends these functions to the browser as source text, so none of them can
 * use anything from outside its own body.
 */
export const miniSearch: NonNullable<DefaultTheme.LocalSearchOptions['miniSearch']> = {
  options: {
    // A plural also stands for its singular, so that "retry" finds "Retries and backoff", and the reverse.
    processTerm: (term) => {
      const word = term.toLowerCase();
      return /\w{2}ies$/.test(word) ? [word, word.replace(/ies$/, 'y')] : word;
    },
  },
  searchOptions: {
    boostDocument: (id: string, term, section = {}) => {
      const { title = '', titles = [] }: { title?: string; titles?: readonly string[] } = section;
      // A type's name leads to its page, and not to the guides that link to it. A single word, such as `Queue`, may mean a task.
      const isTypeName = titles.length === 0 && /[a-z][A-Z]/.test(title) && title.toLowerCase().split(/\W/)[0] === term;
      if (isTypeName && id.includes('/api/')) return 2;
      // Those who search mostly have a task. Generated pages would win otherwise, because their headings are single words.
      const weights: [pages: RegExp, weight: number][] = [
        [/\/guides\//, 3],
        // A changelog mentions every subject, and much of it is outdated.
        [/\/changelogs\//, 0.02],
        [/\/(tutorials|concepts)\//, 2],
        [/\/reference\/(commands|console-api)\b/, 0.4],
        // The top of a type's page is found by its name, but its many members stay behind the manual.
        [/\/api\//, titles.length === 0 ? 1 : 0.2],
      ];
      const [, weight = 1] = weights.find(([pages]) => pages.test(id)) ?? [];
      // "Retries and backoff" is about retries, whereas "Order and retries" is about order.
      const [subject = ''] = title.toLowerCase().split(' ');
      return subject.replace(/ies$/, 'y') === term ? 1.5 * weight : weight;
    },
  },
};
