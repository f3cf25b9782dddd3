import { conforms, is, isObject, isUint8Array, type Rule, showValue } from '@streambus/runtime';

/*
 * The shapes of arguments. They are checked on every call, so each test is a few comparisons. Whether the values fit
 * the node's state is checked where they are used.
 */

type Fields = Readonly<Record<string, unknown>>;

const isCount = (value: unknown): boolean => Number.isInteger(value) && (value as number) >= 0;
const isListOf = (value: unknown, test: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.every(test);

function objectWith(test: (fields: Fields) => boolean): (value: unknown) => boolean {
  return (value) => isObject(value) && test(value as Fields);
}

/** Every entry passes through here on every node. V8 inlines this loop, but not the callbacks of the general helpers. */
function isEntryList(value: unknown): boolean {
  if (!Array.isArray(value)) return false;
  for (let at = 0; at < value.length; at += 1) {
    if (!isObject(value[at])) return false;
    const { term, index, type, data }: Fields = value[at];
    if (!(isCount(term) && isCount(index) && isCount(type) && isUint8Array(data))) return false;
  }
  return true;
}

const isAddresses = objectWith((addresses) => Object.values(addresses).every((each) => conforms(each, is.string)));

const isConfState = objectWith(
  ({ voters, learners, votersOutgoing, learnersNext, autoLeave, addresses }) =>
    [voters, learners, votersOutgoing, learnersNext].every((ids) => isListOf(ids, isCount)) &&
    typeof autoLeave === 'boolean' &&
    (addresses === undefined || isAddresses(addresses)),
);

const isMetadata = objectWith(
  ({ index, term, confState }) => isCount(index) && isCount(term) && isConfState(confState),
);
const isSnapshot = objectWith(({ data, metadata }) => isUint8Array(data) && isMetadata(metadata));
const isSingleChange = objectWith(({ type, nodeId }) => isCount(type) && isCount(nodeId));

const hasMessageNumbers = ({ type, to, from, term, logTerm, index, commit, vote, rejectHint }: Fields): boolean =>
  isCount(type) &&
  isCount(to) &&
  isCount(from) &&
  isCount(term) &&
  isCount(logTerm) &&
  isCount(index) &&
  isCount(commit) &&
  isCount(vote) &&
  isCount(rejectHint);

const isMessage = objectWith((fields) => {
  const { entries, snapshot, reject, context, responses } = fields;
  return (
    hasMessageNumbers(fields) &&
    isEntryList(entries) &&
    (snapshot === undefined || isSnapshot(snapshot)) &&
    typeof reject === 'boolean' &&
    isUint8Array(context) &&
    Array.isArray(responses)
  );
});

const isConfChange = objectWith((fields) => {
  const { id, transition, changes, context } = fields;
  if (!isUint8Array(context)) return false;
  return 'changes' in fields
    ? isCount(transition) && isListOf(changes, isSingleChange)
    : isCount(id) && isSingleChange(fields);
});

export const count: Rule = is.integer();
export const proposals: Rule = [(value) => isListOf(value, isUint8Array), 'an array of Uint8Arrays'];
export const entryList: Rule = [isEntryList, 'an array of { term, index, type, data }, with data as a Uint8Array'];
export const message: Rule = [
  isMessage,
  'a Message with all its fields, as createMessage returns it, and with bytes as Uint8Arrays',
];
export const confState: Rule = [isConfState, 'a ConfState, as createConfState and applyConfChange return it'];
export const snapshot: Rule = [isSnapshot, '{ data, metadata: { index, term, confState } }, with data as a Uint8Array'];
export const hardState: Rule = [
  objectWith(({ term, vote, commit }) => isCount(term) && isCount(vote) && isCount(commit)),
  '{ term, vote, commit }: integers from 0',
];
export const confChange: Rule = [
  isConfChange,
  '{ transition, changes: [{ type, nodeId }], context } or { id, type, nodeId, context }, with context as a Uint8Array',
];

/* The parts of those shapes. They are examined only after a check has failed, to name the part that is wrong. */

const entry: Rule = [(value) => isEntryList([value]), '{ term, index, type, data }'];
const metadata: Rule = [isMetadata, '{ index, term, confState }'];
const ids: Rule = [(value) => isListOf(value, isCount), 'an array of node ids'];
const singleChange: Rule = [isSingleChange, '{ type, nodeId }'];
const changes: Rule = [
  (value) => value === undefined || isListOf(value, isSingleChange),
  'an array of { type, nodeId }',
];

const elementRules = new Map<Rule, Rule>([
  [proposals, is.bytes],
  [entryList, entry],
  [ids, count],
  [changes, singleChange],
]);
const fieldRules = new Map<Rule, Readonly<Record<string, Rule>>>([
  [entry, { term: count, index: count, type: count, data: is.bytes }],
  [message, { type: count, to: count, from: count, term: count, entries: entryList, context: is.bytes }],
  [snapshot, { data: is.bytes, metadata }],
  [metadata, { index: count, term: count, confState }],
  [confState, { voters: ids, learners: ids, votersOutgoing: ids, learnersNext: ids }],
  [confChange, { changes, context: is.bytes }],
  [singleChange, { type: count, nodeId: count }],
]);

/** As `checkArgument`, but the error also names the element or field that breaks the rule. */
export function checkShape(name: string, value: unknown, rule: Rule): void {
  if (conforms(value, rule)) return;
  const cause = faultInParts(name, value, rule);
  throw new TypeError(`${describeFault(name, value, rule)}${cause === undefined ? '' : `. ${cause}`}`);
}

function faultInParts(name: string, value: unknown, rule: Rule): string | undefined {
  for (const [partName, part, partRule] of partsOf(name, value, rule)) {
    if (!conforms(part, partRule))
      return faultInParts(partName, part, partRule) ?? describeFault(partName, part, partRule);
  }
  return undefined;
}

function partsOf(name: string, value: unknown, rule: Rule): (readonly [string, unknown, Rule])[] {
  const elementRule = elementRules.get(rule);
  if (Array.isArray(value))
    return elementRule ? Array.from(value, (item, at) => [`${name}[${at}]`, item, elementRule]) : [];
  if (!isObject(value) || isUint8Array(value)) return [];
  const fields = Object.entries(fieldRules.get(rule) ?? {});
  return fields.map(([key, fieldRule]) => [`${name}.${key}`, (value as Fields)[key], fieldRule]);
}

function describeFault(name: string, value: unknown, rule: Rule): string {
  return `${name} is ${showValue(value, name)}; it must be ${rule[1]}`;
}
