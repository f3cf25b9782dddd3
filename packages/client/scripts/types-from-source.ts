import type { Plugin } from 'rolldown';

/** Otherwise the declarations would come from a package's `dist` if it has one, which may be outdated or half written. */
export function typesFromSource(): Plugin {
  return {
    name: 'types-from-source',
    resolveId: {
      order: 'pre',
      filter: { id: /^@streambus\// },
      async handler(name, importer) {
        if (!importer?.endsWith('.d.ts')) return null;
        const source = await this.resolve(name, importer.replace(/\.d\.ts$/, '.ts'));
        return source && this.resolve(source.id, importer);
      },
    },
  };
}
