/** One call of `send` is in flight at a time, and takes all items that have arrived since the previous one began. */
export function joinCalls<Item>(send: (items: Item[]) => Promise<unknown>): (item: Item) => Promise<unknown> {
  let waiting: Item[] = [];
  let latest: Promise<unknown> = Promise.resolve();
  const sendWaiting = async (): Promise<unknown> => {
    // The callers of the previous batch add their next items in this turn.
    await new Promise(setImmediate);
    const items = waiting;
    waiting = [];
    return send(items);
  };
  return (item) => {
    if (waiting.push(item) === 1) latest = latest.then(sendWaiting, sendWaiting);
    return latest;
  };
}
