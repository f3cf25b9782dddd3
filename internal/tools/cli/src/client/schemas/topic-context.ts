/** The topic setting that names the context of the schema ids in its records. */
export const contextSetting = 'confluent.schema.validation.context.name';

/** Converts its value to a prefix such as `:.staging:`. Undefined for the default context. */
export function toContextPrefix(value: string | null | undefined): string | undefined {
  const name = value?.trim();
  return !name || name === 'default' ? undefined : `:.${name.replace(/^:?\.?|:$/g, '')}:`;
}
