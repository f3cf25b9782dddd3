import { join } from 'node:path';
import { Application, DeclarationReflection, RendererEvent, SignatureReflection, type TypeDocOptions } from 'typedoc';
import type { PluginOptions } from 'typedoc-plugin-markdown';

/** The directory of each API in the site, with its source. */
const entries = {
  client: 'packages/client/src/index.ts',
  testing: 'apps/broker/src/testing.ts',
  outbox: 'packages/outbox/src/index.ts',
  schemas: 'packages/schemas/src/index.ts',
  'raft-node': 'packages/raft-node/src/index.ts',
  'raft-node-testing': 'packages/raft-node/src/testing/index.ts',
  log: 'packages/log/src/index.ts',
  transport: 'packages/transport/src/index.ts',
};

/** The address of the index of the API that has this file as its entry point. */
export function indexOf(file: string): string | undefined {
  const [name] = Object.entries(entries).find(([, source]) => source === file) ?? [];
  return name === undefined ? undefined : `/api/${name}/`;
}

/** The address of each export's page, by API and name: `client#Queue` is at `/api/client/interfaces/Queue.md`. */
export type ApiPages = ReadonlyMap<string, string>;

/** Writes the reference of the APIs from their TSDoc: an index for each API, and a page for each export. */
export async function writeApiPages(root: string, target: string): Promise<ApiPages> {
  const addresses = new Map<string, string>();
  for (const [name, source] of Object.entries(entries)) {
    const options: TypeDocOptions & Partial<PluginOptions> = {
      name: name === 'testing' ? 'streambus/testing' : `@streambus/${name.replace('-testing', '/testing')}`,
      entryPoints: [join(root, source)],
      tsconfig: join(root, source.replace(/src\/.*/, 'tsconfig.json')),
      plugin: ['typedoc-plugin-markdown'],
      out: join(target, 'api', name),
      entryFileName: 'index',
      router: 'member',
      readme: 'none',
      logLevel: 'Error',
      skipErrorChecking: true,
      disableSources: true,
      excludeExternals: true,
      excludeInternal: true,
      excludePrivate: true,
      groupOrder: ['Functions', 'Classes', '*'],
      hidePageHeader: true,
      indexFormat: 'table',
      pageTitleTemplates: { member: '{name}' },
      useCodeBlocks: true,
      sanitizeComments: true,
      parametersFormat: 'table',
      propertiesFormat: 'list',
      typeDeclarationFormat: 'table',
      tableColumnSettings: { hideInherited: true, hideModifiers: true, hideOverrides: true },
    };
    const application = await Application.bootstrapWithPlugins(options);
    const project = await application.convert();
    if (project === undefined) throw new Error(`cannot read the API of ${source}`);
    // "Inherited from" under every member would take more room than its description. The page names its base types once.
    for (const reflection of Object.values(project.reflections))
      if (reflection instanceof DeclarationReflection || reflection instanceof SignatureReflection)
        delete reflection.inheritedFrom;
    application.renderer.on(RendererEvent.BEGIN, ({ pages }) => {
      for (const { model, url } of pages) addresses.set(`${name}#${model.name}`, `/api/${name}/${url}`);
    });
    await application.generateOutputs(project);
  }
  return addresses;
}
