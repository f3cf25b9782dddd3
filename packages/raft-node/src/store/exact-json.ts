import { showValue } from '@streambus/runtime';

/**
 * JSON from which `JSON.parse` creates an equal value. Unlike `JSON.stringify`, it keeps the sign of -0, which
 * ordinary arithmetic can produce.
 *
 * @throws TypeError that names the part of the value that JSON would alter
 */
export function toExactJson(value: unknown): string {
  return new Serializer().serialize(value);
}

class Serializer {
  readonly #path: (string | number)[] = [];
  readonly #ancestors: object[] = [];

  serialize(value: unknown): string {
    if (value === null || typeof value === 'boolean') return `${value}`;
    if (typeof value === 'string') return JSON.stringify(value);
    if (typeof value === 'number' && Number.isFinite(value)) return Object.is(value, -0) ? '-0' : `${value}`;
    if (typeof value !== 'object') throw this.#refusal(value === undefined ? 'is undefined' : `is ${showValue(value)}`);
    if (this.#ancestors.includes(value)) throw this.#refusal('is a circular reference');
    this.#ancestors.push(value);
    const json = Array.isArray(value) ? this.#serializeArray(value) : this.#serializeObject(value);
    this.#ancestors.pop();
    for (const symbol of Object.getOwnPropertySymbols(value)) {
      if (Object.prototype.propertyIsEnumerable.call(value, symbol)) throw this.#refusal('has a symbol as a key');
    }
    return json;
  }

  #serializeArray(array: readonly unknown[]): string {
    // Array.prototype is itself an array, in every realm. The prototype of a subclass is not.
    if (!Array.isArray(Object.getPrototypeOf(array))) throw this.#instanceRefusal(array);
    const items = Array.from(array, (item, index) => this.#serializeChild(index, item));
    if (Object.keys(array).length > array.length) throw this.#refusal('is an array with named properties');
    return `[${items.join(',')}]`;
  }

  #serializeObject(object: object): string {
    // Object.prototype is recognized by its position, because a test runner may have several realms.
    const prototype: unknown = Object.getPrototypeOf(object);
    if (prototype !== null && Object.getPrototypeOf(prototype) !== null) throw this.#instanceRefusal(object);
    const members = Object.entries(object).map(
      ([name, member]) => `${JSON.stringify(name)}:${this.#serializeChild(name, member)}`,
    );
    return `{${members.join(',')}}`;
  }

  #serializeChild(name: string | number, value: unknown): string {
    this.#path.push(name);
    const json = this.serialize(value);
    this.#path.pop();
    return json;
  }

  #instanceRefusal(object: object): TypeError {
    return this.#refusal(`is an instance of ${object.constructor?.name || 'a class'}`);
  }

  #refusal(problem: string): TypeError {
    const path = this.#path.map((name) => (typeof name === 'number' ? `[${name}]` : `.${name}`)).join('');
    const allowed = 'use null, booleans, finite numbers, strings, arrays and plain objects, or give the table a codec';
    return new TypeError(`value${path} ${problem}, which JSON does not preserve; ${allowed}`);
  }
}
