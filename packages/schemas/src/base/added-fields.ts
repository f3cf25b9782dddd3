import { warnOnce } from '@streambus/runtime';

/**
 * The fields that decoders of this process add to values because only the writer's version has them. A copy of a value
 * keeps nothing but its content, so such a field is recognized by its name and by another field of its message.
 */
const addedFields = new Map<string, { readonly siblings: Set<string>; mayBeAlone: boolean }>();

/** Further fields are not remembered, so encoders refuse them. */
const maxAddedFields = 10_000;

/**
 * @param siblings - the fields of the reader's version
 * @param mayBeAlone - whether a decoded value can lack all of them
 */
export function rememberAddedField(name: string, siblings: Iterable<string>, mayBeAlone: boolean): void {
  const field = addedFields.get(name) ?? { siblings: new Set(), mayBeAlone };
  if (addedFields.size < maxAddedFields) addedFields.set(name, field);
  for (const sibling of siblings) if (sibling !== name) field.siblings.add(sibling);
  field.mayBeAlone ||= mayBeAlone;
}

export function isAddedField(holder: object, name: string): boolean {
  const field = addedFields.get(name);
  return field !== undefined && (field.mayBeAlone || [...field.siblings].some((one) => Object.hasOwn(holder, one)));
}

/** Whether an encoder omits a field that its schema does not allow, instead of refusing it. Warns if so. */
export function omitsAddedField(holder: object, name: string): boolean {
  if (!isAddedField(holder, name)) return false;
  warnOnce(
    `the field "${name}" was decoded from another Protobuf version and is not encoded, because the schema does not have it; see protobufFields of fromSubject`,
    'SB_PROTOBUF_FIELD_OMITTED',
  );
  return true;
}
