import { checkArgument, defineOptions, is, isJsonObject, type OptionsReader, type Rule } from '@streambus/runtime';
import * as z from 'zod/mini';
import type { ParseOptions, SchemaReference } from './schema.ts';

export const isSchema: Rule = is.withMethods('a result of parseSchema', 'decode', 'findReadProblems');

const areReferences = is.arrayOf([
  (value) => isJsonObject(value) && typeof value['name'] === 'string' && typeof value['text'] === 'string',
  '{ name, text }',
]);

const readParseOptions: OptionsReader<ParseOptions, Required<ParseOptions>> = defineOptions('parseSchema', () =>
  z.object({ lenient: z._default(z.boolean(), false) }),
);

/** Checks the arguments of a schema's constructor. @returns the options with their defaults */
export function checkSource(
  text: string,
  references: readonly SchemaReference[],
  options: ParseOptions | undefined,
): Required<ParseOptions> {
  checkArgument('text', text, is.string);
  checkArgument('references', references, areReferences);
  return readParseOptions(options);
}
