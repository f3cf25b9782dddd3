import type { Plugin } from 'rolldown';

/** zod keeps its configuration in a global variable. The bundled copy must neither set it nor use the application's. */
export const withoutZodGlobals: Plugin = {
  name: 'without-zod-globals',
  transform: (code, id) =>
    /node_modules[\\/]zod[\\/]/.test(id) && code.includes('globalThis.__zod_')
      ? `const zodGlobals = {};\n${code.replaceAll(/\bglobalThis(?=\)?\.__zod_)/g, 'zodGlobals')}`
      : null,
};
