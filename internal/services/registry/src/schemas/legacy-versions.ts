// Serves versions that earlier releases stored without some parts of their schema.

import type { Version } from '../state/model.ts';
import type { Catalog, GivenSchema, Scope } from './catalog.ts';

/** Like {@link Catalog.findVersions}, for versions that lack parts of the given schema. */
export async function findIncomplete(
  catalog: Catalog,
  scope: Scope,
  subject: string,
  given: GivenSchema,
  isNormalized: boolean,
): Promise<readonly Version[]> {
  for (const reduced of given.forms.reduced) {
    const forms = { ...given.forms, ...reduced };
    const found = await catalog.findVersions(scope, subject, { ...given, forms }, isNormalized, true);
    if (found.length > 0) return found;
  }
  return [];
}
