import { assert } from '../base/assert.ts';

/**
 * An immutable map, sorted by key. A change returns a new map that shares all but one path of the tree.
 *
 * Reading, setting and deleting take logarithmic time.
 */
export interface SortedMap<Key extends string | number, Value> extends Iterable<readonly [Key, Value]> {
  readonly size: number;
  get(key: Key): Value | undefined;
  has(key: Key): boolean;
  /** A map that also has `value` under `key`. */
  set(key: Key, value: Value): SortedMap<Key, Value>;
  /** Returns a map with these entries added; the last entry for a key wins. Faster than setting them one by one. */
  setAll(entries: Iterable<readonly [Key, Value]>): SortedMap<Key, Value>;
  /** A map without `key`; the same map if the key is absent. */
  delete(key: Key): SortedMap<Key, Value>;
  /**
   * The entries removed or added since an earlier map, sorted by key. A replaced value appears as both. Shared subtrees
   * are skipped, so the time depends on the number of changes.
   */
  changesSince(before: SortedMap<Key, Value>): Iterable<MapChange<Key, Value>>;
  /** Ascending: numbers by value, strings by code unit. */
  keys(): IterableIterator<Key>;
  /** Sorted by key. */
  values(): IterableIterator<Value>;
  [Symbol.iterator](): IterableIterator<readonly [Key, Value]>;
}

/** An entry that was removed from a map or added to it. */
export interface MapChange<Key, Value> {
  readonly kind: 'added' | 'removed';
  readonly key: Key;
  readonly value: Value;
}

/** The keys from `from`, inclusive, to `before`, exclusive. A missing bound leaves that end open. */
export interface SortedRange<Key> {
  readonly from?: Key | undefined;
  readonly before?: Key | undefined;
  /** Descending order. */
  readonly reverse?: boolean | undefined;
}

interface Node<Key, Value> {
  readonly key: Key;
  readonly value: Value;
  readonly size: number;
  readonly left: Node<Key, Value> | undefined;
  readonly right: Node<Key, Value> | undefined;
}

type Tree<Key, Value> = Node<Key, Value> | undefined;

// A weight-balanced tree (Adams 1992) with the constants that Hirai and Yamamoto proved right in 2011: no subtree
// weighs more than `heavy` times its sibling, and an inner grandchild of `rotateTwice` times the outer one needs the
// double rotation.
const heavy = 3;
const rotateTwice = 2;

function sizeOf<Key, Value>(tree: Tree<Key, Value>): number {
  return tree === undefined ? 0 : tree.size;
}

function weightOf<Key, Value>(tree: Tree<Key, Value>): number {
  return sizeOf(tree) + 1;
}

function nodeOf<Key, Value>(key: Key, value: Value, left: Tree<Key, Value>, right: Tree<Key, Value>): Node<Key, Value> {
  return { key, value, size: sizeOf(left) + sizeOf(right) + 1, left, right };
}

function balanced<Key, Value>(
  key: Key,
  value: Value,
  left: Tree<Key, Value>,
  right: Tree<Key, Value>,
): Node<Key, Value> {
  if (right !== undefined && weightOf(right) > heavy * weightOf(left)) return rotatedLeft(key, value, left, right);
  if (left !== undefined && weightOf(left) > heavy * weightOf(right)) return rotatedRight(key, value, left, right);
  return nodeOf(key, value, left, right);
}

function rotatedLeft<Key, Value>(
  key: Key,
  value: Value,
  left: Tree<Key, Value>,
  right: Node<Key, Value>,
): Node<Key, Value> {
  const inner = right.left;
  if (inner === undefined || weightOf(inner) < rotateTwice * weightOf(right.right)) {
    return nodeOf(right.key, right.value, nodeOf(key, value, left, inner), right.right);
  }
  const outer = nodeOf(right.key, right.value, inner.right, right.right);
  return nodeOf(inner.key, inner.value, nodeOf(key, value, left, inner.left), outer);
}

function rotatedRight<Key, Value>(
  key: Key,
  value: Value,
  left: Node<Key, Value>,
  right: Tree<Key, Value>,
): Node<Key, Value> {
  const inner = left.right;
  if (inner === undefined || weightOf(inner) < rotateTwice * weightOf(left.left)) {
    return nodeOf(left.key, left.value, left.left, nodeOf(key, value, inner, right));
  }
  const outer = nodeOf(left.key, left.value, left.left, inner.left);
  return nodeOf(inner.key, inner.value, outer, nodeOf(key, value, inner.right, right));
}

function inserted<Key, Value>(tree: Tree<Key, Value>, key: Key, value: Value): Node<Key, Value> {
  if (tree === undefined) return nodeOf(key, value, undefined, undefined);
  if (key < tree.key) return balanced(tree.key, tree.value, inserted(tree.left, key, value), tree.right);
  if (key > tree.key) return balanced(tree.key, tree.value, tree.left, inserted(tree.right, key, value));
  return nodeOf(key, value, tree.left, tree.right);
}

/** Inserts the sorted entries `from` to `to`. Each node is visited and copied at most once. */
function insertedAll<Key extends string | number, Value>(
  tree: Tree<Key, Value>,
  sorted: readonly (readonly [Key, Value])[],
  from: number,
  to: number,
): Tree<Key, Value> {
  if (from >= to) return tree;
  if (tree === undefined) return treeOf(sorted, from, to);
  const position = firstNotBelow(sorted, from, to, tree.key);
  const entry = position < to ? sorted[position] : undefined;
  const isOwn = entry !== undefined && entry[0] === tree.key;
  const left = insertedAll(tree.left, sorted, from, position);
  const right = insertedAll(tree.right, sorted, isOwn ? position + 1 : position, to);
  return joined(tree.key, isOwn ? entry[1] : tree.value, left, right);
}

/** The first position in a sorted range with a key of at least `key`. */
function firstNotBelow<Key extends string | number, Value>(
  sorted: readonly (readonly [Key, Value])[],
  from: number,
  to: number,
  key: Key,
): number {
  let low = from;
  let high = to;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const entry = sorted[middle];
    if (entry !== undefined && entry[0] < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Joins two trees of any weights and a key between them (Adams 1992, section 4). */
function joined<Key, Value>(key: Key, value: Value, left: Tree<Key, Value>, right: Tree<Key, Value>): Node<Key, Value> {
  if (right !== undefined && weightOf(right) > heavy * weightOf(left)) {
    return balanced(right.key, right.value, joined(key, value, left, right.left), right.right);
  }
  if (left !== undefined && weightOf(left) > heavy * weightOf(right)) {
    return balanced(left.key, left.value, left.left, joined(key, value, left.right, right));
  }
  return nodeOf(key, value, left, right);
}

function removed<Key, Value>(tree: Tree<Key, Value>, key: Key): Tree<Key, Value> {
  if (tree === undefined) return undefined;
  if (key < tree.key) return balanced(tree.key, tree.value, removed(tree.left, key), tree.right);
  if (key > tree.key) return balanced(tree.key, tree.value, tree.left, removed(tree.right, key));
  if (tree.left === undefined) return tree.right;
  if (tree.right === undefined) return tree.left;
  const next = firstOf(tree.right);
  return balanced(next.key, next.value, tree.left, removed(tree.right, next.key));
}

function firstOf<Key, Value>(tree: Node<Key, Value>): Node<Key, Value> {
  let node = tree;
  while (node.left !== undefined) node = node.left;
  return node;
}

function* nodesOf<Key, Value>(tree: Tree<Key, Value>): Generator<Node<Key, Value>, undefined, undefined> {
  const path: Node<Key, Value>[] = [];
  let node = tree;
  while (node !== undefined || path.length > 0) {
    while (node !== undefined) {
      path.push(node);
      node = node.left;
    }
    const next = path.pop();
    assert(next !== undefined, 'a sorted map has a node for every step of its walk');
    yield next;
    node = next.right;
  }
}

function* entriesInRange<Key extends string | number, Value>(
  tree: Tree<Key, Value>,
  { from, before, reverse = false }: SortedRange<Key>,
): Generator<readonly [Key, Value], undefined, undefined> {
  const path: Node<Key, Value>[] = [];
  let node = tree;
  for (;;) {
    while (node !== undefined) {
      if (from !== undefined && node.key < from) node = node.right;
      else if (before !== undefined && node.key >= before) node = node.left;
      else {
        path.push(node);
        node = reverse ? node.right : node.left;
      }
    }
    const next = path.pop();
    if (next === undefined) return;
    yield [next.key, next.value];
    node = reverse ? next.left : next.right;
  }
}

/** An in-order cursor that can skip a whole subtree. */
class Walk<Key, Value> {
  /** A stack of the parts left to visit: subtrees, and nodes whose left subtree is done. */
  readonly #left: { readonly node: Node<Key, Value>; readonly isEntry: boolean }[] = [];

  constructor(tree: Tree<Key, Value>) {
    this.#add(tree);
  }

  /** The next item if it is a subtree; otherwise undefined. */
  get subtree(): Tree<Key, Value> {
    const next = this.#left.at(-1);
    return next?.isEntry === false ? next.node : undefined;
  }

  /** The next item if it is a single entry; otherwise undefined. */
  get entry(): Tree<Key, Value> {
    const next = this.#left.at(-1);
    return next?.isEntry === true ? next.node : undefined;
  }

  /** Skips the next subtree or entry. */
  pass(): void {
    this.#left.pop();
  }

  /** Descends into the next subtree. */
  enter(): void {
    const next = this.#left.pop();
    assert(next?.isEntry === false, 'only a subtree can be entered');
    this.#add(next.node.right);
    this.#left.push({ node: next.node, isEntry: true });
    this.#add(next.node.left);
  }

  #add(tree: Tree<Key, Value>): void {
    if (tree !== undefined) this.#left.push({ node: tree, isEntry: false });
  }
}

function* changesBetween<Key, Value>(
  before: Tree<Key, Value>,
  after: Tree<Key, Value>,
): Generator<MapChange<Key, Value>, undefined, undefined> {
  const old = new Walk(before);
  const now = new Walk(after);
  for (;;) {
    const [oldTree, nowTree] = [old.subtree, now.subtree];
    if (oldTree !== undefined && oldTree === nowTree) {
      old.pass();
      now.pass();
    } else if (oldTree !== undefined && sizeOf(oldTree) >= sizeOf(nowTree)) {
      // Enter the larger subtree first, so that both cursors reach a shared subtree at the same time.
      old.enter();
    } else if (nowTree !== undefined) {
      now.enter();
    } else {
      const [removed, added] = [old.entry, now.entry];
      if (removed === undefined && added === undefined) return;
      const isOld = removed !== undefined && (added === undefined || removed.key <= added.key);
      const isNew = added !== undefined && (removed === undefined || added.key <= removed.key);
      const isSame = isOld && isNew && removed.value === added.value;
      if (isOld && !isSame) yield { kind: 'removed', key: removed.key, value: removed.value };
      if (isNew && !isSame) yield { kind: 'added', key: added.key, value: added.value };
      if (isOld) old.pass();
      if (isNew) now.pass();
    }
  }
}

class TreeMap<Key extends string | number, Value> implements SortedMap<Key, Value> {
  readonly #root: Tree<Key, Value>;

  constructor(root: Tree<Key, Value>) {
    this.#root = root;
  }

  static rootOf<Key extends string | number, Value>(map: SortedMap<Key, Value>): Tree<Key, Value> {
    assert(map instanceof TreeMap, 'sorted maps have one implementation');
    return map.#root;
  }

  get size(): number {
    return sizeOf(this.#root);
  }

  get(key: Key): Value | undefined {
    return this.#find(key)?.value;
  }

  has(key: Key): boolean {
    return this.#find(key) !== undefined;
  }

  set(key: Key, value: Value): SortedMap<Key, Value> {
    return new TreeMap(inserted(this.#root, key, value));
  }

  setAll(entries: Iterable<readonly [Key, Value]>): SortedMap<Key, Value> {
    const sorted = sortedEntries(entries);
    return new TreeMap(insertedAll(this.#root, sorted, 0, sorted.length));
  }

  delete(key: Key): SortedMap<Key, Value> {
    return this.has(key) ? new TreeMap(removed(this.#root, key)) : this;
  }

  changesSince(before: SortedMap<Key, Value>): Iterable<MapChange<Key, Value>> {
    return changesBetween(TreeMap.rootOf(before), this.#root);
  }

  *keys(): Generator<Key, undefined, undefined> {
    for (const node of nodesOf(this.#root)) yield node.key;
  }

  *values(): Generator<Value, undefined, undefined> {
    for (const node of nodesOf(this.#root)) yield node.value;
  }

  *[Symbol.iterator](): Generator<readonly [Key, Value], undefined, undefined> {
    for (const node of nodesOf(this.#root)) yield [node.key, node.value];
  }

  #find(key: Key): Tree<Key, Value> {
    let node = this.#root;
    while (node !== undefined && node.key !== key) node = key < node.key ? node.left : node.right;
    return node;
  }
}

/** An empty map. */
export function emptySortedMap<Key extends string | number, Value>(): SortedMap<Key, Value> {
  return new TreeMap<Key, Value>(undefined);
}

/** A map of these entries; the last one of a key wins. */
export function sortedMapOf<Key extends string | number, Value>(
  entries: Iterable<readonly [Key, Value]>,
): SortedMap<Key, Value> {
  const sorted = sortedEntries(entries);
  return new TreeMap(treeOf(sorted, 0, sorted.length));
}

/** The entries of a range, in order. Finding the first one takes logarithmic time. */
export function sortedMapRange<Key extends string | number, Value>(
  map: SortedMap<Key, Value>,
  range: SortedRange<Key>,
): IterableIterator<readonly [Key, Value]> {
  return entriesInRange(TreeMap.rootOf(map), range);
}

/** The entry with the highest key that is at most `key`. */
export function sortedMapFloor<Key extends string | number, Value>(
  map: SortedMap<Key, Value>,
  key: Key,
): readonly [Key, Value] | undefined {
  let found: Tree<Key, Value>;
  for (let node = TreeMap.rootOf(map); node !== undefined; node = node === found ? node.right : node.left) {
    if (node.key <= key) found = node;
  }
  return found && [found.key, found.value];
}

function sortedEntries<Key extends string | number, Value>(
  entries: Iterable<readonly [Key, Value]>,
): readonly (readonly [Key, Value])[] {
  const given = [...entries];
  const isSorted = given.every(([key], index) => index === 0 || (given[index - 1]?.[0] ?? key) < key);
  return isSorted ? given : [...new Map(given)].sort(([one], [other]) => (one < other ? -1 : 1));
}

function treeOf<Key, Value>(sorted: readonly (readonly [Key, Value])[], from: number, to: number): Tree<Key, Value> {
  if (from >= to) return undefined;
  const middle = (from + to) >>> 1;
  const entry = sorted[middle];
  assert(entry !== undefined, 'the middle of a range lies in it');
  return nodeOf(entry[0], entry[1], treeOf(sorted, from, middle), treeOf(sorted, middle + 1, to));
}
