import { is, isObject, isUint8Array, type Rule } from '@streambus/runtime';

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

const isAddresses = objectWith((addresses) => Object.values(addresses).every(is.string[0]));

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
