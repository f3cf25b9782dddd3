import { copyFields } from '@streambus/client/parts';

/** The names of an argument's fields, and of the fields of the objects in its arrays. */
type FieldName<T> = T extends readonly (infer Element)[]
  ? FieldName<Element>
  : T extends object
    ? { [Name in keyof T]-?: Name | FieldName<Extract<T[Name], readonly unknown[]>> }[keyof T]
    : never;

/** The compiler checks that no field of `T` is left out. */
export type Fields<T> = Readonly<Record<FieldName<T>, true>>;

/**
 * Copies an argument, so that the caller may change it after the call. Fields are read by name, as kafkajs does,
 * because a spread would drop inherited fields and getters. Arrays are copied with their elements; other field values
 * are kept as they are. An invalid argument stays invalid, for the checks that follow.
 */
export function snapshot<T>(argument: T, fields: Readonly<Record<string, true>>): T {
  if (Array.isArray(argument)) return argument.map((element) => snapshot(element, fields)) as T;
  if (typeof argument !== 'object' || argument === null) return argument;
  const copy = copyFields(argument, Object.keys(fields));
  for (const [name, value] of Object.entries(copy))
    if (Array.isArray(value)) Reflect.set(copy, name, snapshot(value, fields));
  return copy;
}
