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
    // Those who search mostly have a task. Generated pages would win otherwise, because their headings are single words.
    boostDocument: (id: string) => {
      if (/\/guides\//.test(id)) return 3;
      if (/\/(tutorials|concepts)\//.test(id)) return 2;
      if (/\/(api|internals)\//.test(id)) return 0.2;
      return /\/reference\/(commands|console-api)\b/.test(id) ? 0.4 : 1;
    },
  },
};
