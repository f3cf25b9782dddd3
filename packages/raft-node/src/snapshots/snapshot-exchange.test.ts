import { decodeMessage, encodeMessage } from '@streambus/codec/raft';
import { logIndex, nodeId, term } from '@streambus/raft';
import type { SendResult } from '@streambus/transport';
import { describe, expect, it } from 'vitest';
import { message } from '../../test/fixtures/scripted-node.ts';
import { SteppedDisk } from '../../test/fixtures/stepped-disk.ts';
import { members, position, snapshotContent, snapshotFile } from '../../test/fixtures/values.ts';
import { createPiece, decodeTransfer, encodeTransfer, type TransferMessage } from '../messages/transfer-message.ts';
import { FileSnapshotStore } from '../storage/file-snapshot-store.ts';
import { SnapshotExchange } from './snapshot-exchange.ts';

const metadata = position(9, 2);
const { bytes, identity } = snapshotFile(metadata);
const size = bytes.length;
const half = Math.ceil(size / 2);

function show(sent: TransferMessage): string {
  if (sent.type === 'offer') return `offer ${decodeMessage(sent.message).snapshot?.metadata.index}`;
  if (sent.type === 'piece') expect(sent.data).toEqual(bytes.slice(sent.position, sent.position + half));
  if ('position' in sent) return `${sent.type} ${sent.position}`;
  if (sent.type === 'received') return `received ${sent.bytes}`;
  return sent.type === 'refuse' ? `refuse ${sent.reason}` : sent.type;
}

/** Node 1 in term 3, with an election timeout of two ticks. Each step returns the effects since the previous one. */
async function rig(hasSnapshot: boolean) {
  const stepped = new SteppedDisk({ directories: ['/raft'] });
  const { clock } = stepped;
  const snapshots = await clock.until(FileSnapshotStore.open(stepped.disk, '/raft', clock));
  if (hasSnapshot) await clock.until(snapshots.save(metadata, snapshotContent));
  await clock.advance(50);
  const state = { term: 3, commit: 8, result: 'queued' as SendResult, transfer: 7 };
  const effects: string[] = [];
  const onMoved = (durationMs: number, moved: number) => effects.push(`${moved} bytes in ${durationMs} ms`);
  const exchange = new SnapshotExchange({
    ...stepped.ports,
    self: nodeId(1),
    snapshots,
    observer: { onSnapshotSent: onMoved, onSnapshotReceived: onMoved },
    electionTimeoutTicks: 2,
    pieceBytes: half,
    send(to, encoded) {
      const sent = decodeTransfer(encoded) as TransferMessage;
      if (sent.type === 'offer') state.transfer = sent.transfer;
      effects.push(
        `${show(sent)}${to === 2 ? '' : ` to ${to}`}${sent.transfer === state.transfer ? '' : ` of ${sent.transfer}`}`,
      );
      return state.result;
    },
    term: () => term(state.term),
    commit: () => logIndex(state.commit),
    enter: (input) => input(),
    step: ({ from, snapshot }) => effects.push(`step ${snapshot?.metadata.index} from ${from}`),
    report: (_, status) => effects.push(`report ${status}`),
    emit: (event) =>
      event.type === 'snapshotTransfer' && effects.push(`(${event.phase}${event.reason ? `: ${event.reason}` : ''})`),
    onUnusable: () => effects.push('unusable'),
  });
  const step = async (act: () => unknown) => {
    await act();
    await clock.settle();
    return effects.splice(0).join(', ');
  };
  const receive = (fields: Partial<TransferMessage>, from = 2) =>
    step(() => exchange.receive(nodeId(from), encodeTransfer({ transfer: state.transfer, ...fields } as never)));
  return {
    stepped,
    snapshots,
    exchange,
    state,
    step,
    receive,
    tick: (count = 1) => step(() => Array.from({ length: count }, () => exchange.onTick())),
    send: (to = 2) =>
      step(() =>
        exchange.send(
          message('snapshot', { to, term: 3, snapshot: { data: new Uint8Array(), metadata: position(5, 1) } }),
        ),
      ),
    offer(fields: Parameters<typeof message>[1] = {}, from = 2) {
      const offered = message('snapshot', {
        from,
        to: 1,
        term: 3,
        snapshot: { data: new Uint8Array(), metadata },
        ...fields,
      });
      return receive({ type: 'offer', ...identity, message: encodeMessage(offered) }, from);
    },
    piece(at: number, { from = 2, transfer = state.transfer, data = bytes.subarray(at, at + half) } = {}) {
      const piece = createPiece(transfer, at, data.length);
      piece.data.set(data);
      return step(() => exchange.receive(nodeId(from), piece.bytes));
    },
  };
}

describe('the sender of a snapshot', () => {
  it('offers the stored one, and reports success only when that follower has finished that transfer', async () => {
    const { stepped, exchange, state, send, receive } = await rig(true);
    await send();
    const earlier = state.transfer;
    expect(await send()).toBe('offer 9');
    expect(await receive({ type: 'accept', position: 3 })).toBe(`(started), piece 3, piece ${half + 3}`);
    expect([
      await receive({ type: 'received', bytes: size }),
      await receive({ type: 'done', transfer: earlier }),
      await receive({ type: 'done' }, 3),
    ]).toEqual(['', '', '']);
    expect([exchange.isSending, ...exchange.transfers]).toEqual([
      true,
      { direction: 'sending', peer: 2, index: 9, sizeBytes: size, resumedFromBytes: 3, doneBytes: size },
    ]);
    expect(await receive({ type: 'done' })).toBe(`report finished, ${size - 3} bytes in 0 ms, (finished)`);
    expect([exchange.isSending, stepped.handles.size]).toEqual([false, 0]);
  });

  it('repeats a piece when a full queue has room, and fails without a connection', async () => {
    const { exchange, state, step, send, receive } = await rig(true);
    const onRoom = (result: SendResult) => {
      state.result = result;
      return step(() => exchange.onRoom(nodeId(2)));
    };
    expect(await onRoom('queued')).toBe('');
    await send();
    expect(await onRoom('queue-full')).toBe('');
    expect(await receive({ type: 'accept', position: 0 })).toBe('(started), piece 0');
    expect(await onRoom('queue-full')).toBe('piece 0');
    expect(await onRoom('unknown-peer')).toBe('piece 0, cancel, report failed, (failed: lost)');
    expect(await send()).toBe('offer 9, cancel, report failed, (failed: lost)');
  });

  it('offers none that lacks the follower, and none in a later term', async () => {
    expect(await (await rig(false)).send()).toBe('unusable, report failed');
    const { stepped, exchange, state, send } = await rig(true);
    expect(await send(4)).toBe('unusable, report failed');
    state.term++;
    expect([await send(), exchange.isSending, stepped.handles.size]).toEqual(['report failed', false, 0]);
  });

  it.each(['full', 'damaged', 'failed', 'stale'] as const)(
    'backs off after the refusal %s if the disk is its cause',
    async (reason) => {
      const { exchange, send, receive, tick } = await rig(true);
      await send();
      expect(await receive({ type: 'refuse', reason })).toBe(
        `cancel, ${reason === 'damaged' ? 'unusable, ' : ''}report failed, (failed: ${reason})`,
      );
      expect(exchange.isSending).toBe(false);
      await tick();
      expect(await send()).toBe(reason === 'stale' ? 'offer 9' : 'report failed');
      await tick();
      expect(await send()).toBe('offer 9');
    },
  );

  it('asks for a new snapshot if its own is short or unreadable', async () => {
    const { stepped, exchange, send, receive } = await rig(true);
    await stepped.put('/raft/snapshot', bytes.subarray(0, -1));
    for (const expected of [
      'cancel, unusable, report failed, (failed: damaged)',
      'unusable, cancel, report failed, (failed: failed)',
    ]) {
      await send();
      expect(await receive({ type: 'accept', position: half })).toBe(`(started), ${expected}`);
      exchange.onLeadershipLost();
      stepped.fail(/^read/);
    }
    stepped.fail(/^open/);
    expect(await send()).toMatch(/^unusable, cancel of \d+, report failed$/);
  });

  it.each(['timeout', 'removal', 'election', 'success'])(
    'keeps the snapshot for an interrupted follower until its %s',
    async (end) => {
      const { exchange, send, receive, tick } = await rig(true);
      await send();
      for (const progress of [
        { type: 'checking' },
        { type: 'accept', position: 0 },
        { type: 'received', bytes: half },
        { type: 'received', bytes: half },
      ] as const) {
        exchange.onMembers(members([1], [2]));
        exchange.onPeerLost(nodeId(3));
        expect(await tick(10)).toBe('');
        await receive(progress);
      }
      expect(await tick()).toBe('cancel, report failed, (failed: timeout)');
      await tick(59);
      exchange.onMembers(members([1], [2]));
      expect(exchange.isSending).toBe(true);
      if (end === 'timeout') await tick();
      if (end === 'removal') exchange.onMembers(members([1]));
      if (end === 'election') exchange.onLeadershipLost();
      if (end === 'success') await send().then(() => receive({ type: 'done' }));
      expect(exchange.isSending).toBe(false);
    },
  );

  it.each([
    ['open', false],
    ['open', true],
    ['read', false],
    ['read', true],
  ] as const)(
    'sends nothing after a stop during its %s (failing: %s), and closes the file',
    async (operation, fails) => {
      const { stepped, exchange, send, receive, tick } = await rig(true);
      const release = stepped.hold(new RegExp(`^${operation}`));
      await send();
      await receive({ type: 'accept', position: 0 });
      exchange.onRoom(nodeId(2));
      expect([await tick(), exchange.transfers.length]).toEqual(['', operation === 'open' ? 0 : 1]);
      if (fails) stepped.memory.failNext({ operation, code: 'DISK_IO' });
      await stepped.inOrder(() => {
        stepped.clock.setTimer(1, release);
        return exchange.stop();
      });
      expect([stepped.handles.size, await send()]).toEqual([0, 'report failed']);
    },
  );

  it('reports a follower that is lost while the file is opened, or that asks for bytes beyond the end', async () => {
    const { stepped, exchange, step, send, receive } = await rig(true);
    const release = stepped.hold(/^open/);
    await send();
    exchange.onPeerLost(nodeId(2));
    expect(await step(release)).toMatch(/^cancel of \d+, report failed$/);
    await send();
    expect(await receive({ type: 'accept', position: size + 1 })).toBe('cancel, report failed, (failed: confused)');
  });
});

describe('the receiver of a snapshot', () => {
  it('reports bytes when they are written, and gives it to the core when it is verified', async () => {
    const { stepped, exchange, step, offer, piece, tick } = await rig(false);
    expect([await offer(), await tick()]).toEqual(['(started), accept 0', '']);
    const written = stepped.hold(/^write/);
    expect([await piece(0), await piece(half)]).toEqual(['', '']);
    const read = stepped.hold(/^read/);
    expect(await step(written)).toBe(`received ${half}, received ${size}`);
    expect(exchange.transfers).toEqual([
      { direction: 'receiving', peer: 2, index: 9, sizeBytes: size, resumedFromBytes: 0, doneBytes: size },
    ]);
    const closed = stepped.hold(/^close/);
    expect([await step(read), await tick(2)]).toEqual(['', 'checking']);
    expect([await step(closed), exchange.transfers]).toEqual([
      `step 9 from 2, done, ${size} bytes in 0 ms, (finished)`,
      [],
    ]);
  });

  it('takes only a current leader’s own offer, and needs no bytes of a committed one', async () => {
    const { exchange, state, offer, receive } = await rig(false);
    exchange.receive(nodeId(2), Uint8Array.of(99));
    expect(await receive({ type: 'offer', ...identity, message: Uint8Array.of(255) })).toBe('');
    for (const fields of [{ from: 3 }, { to: 3 }, { type: 3 }, { snapshot: undefined }])
      expect(await offer(fields)).toBe('');
    expect(await offer({ term: 2 })).toBe('refuse stale');
    state.commit = 9;
    expect(await offer()).toBe('step 9 from 2, done');
  });

  it('continues with a later leader, and takes nothing more from the former one', async () => {
    const { exchange, offer, piece, receive } = await rig(false);
    expect(await piece(0)).toBe('refuse unknown');
    await offer();
    await piece(0);
    expect(await offer()).toBe(`(failed: superseded), (started), accept ${half}`);
    expect(await offer({ term: 4 }, 3)).toBe(`refuse superseded, (failed: superseded), (started), accept ${half} to 3`);
    exchange.onPeerLost(nodeId(2));
    expect([await offer(), await piece(half), await receive({ type: 'cancel' })]).toEqual([
      'refuse stale',
      'refuse unknown',
      '',
    ]);
    expect(await piece(half, { from: 3, transfer: 6 })).toBe('refuse unknown to 3 of 6');
    expect(await piece(half, { from: 3 })).toBe(
      `received ${size} to 3, step 9 from 3, done to 3, ${size - half} bytes in 0 ms, (finished)`,
    );
  });

  it.each(['cancelled', 'lost'])(
    'delivers nothing of a transfer that is %s, and keeps the file until the log has passed it',
    async (reason) => {
      const { stepped, exchange, state, step, offer, piece, receive, tick } = await rig(false);
      await offer();
      const release = stepped.hold(/^sync /);
      await piece(0, { data: bytes });
      const ended = reason === 'lost' ? step(() => exchange.onPeerLost(nodeId(2))) : receive({ type: 'cancel' });
      expect([await ended, await step(release), await tick()]).toEqual([`(failed: ${reason})`, '', '']);
      expect(await stepped.names()).toHaveLength(1);
      state.commit = 9;
      exchange.onTick();
      await stepped.inOrder(() => exchange.stop());
      expect(await stepped.names()).toEqual([]);
    },
  );

  it.each([
    ['full', /^write/, 'DISK_FULL', bytes],
    ['failed', /^sync /, 'DISK_IO', bytes],
    ['damaged', /^$/, 'DISK_IO', bytes.with(half, 255)],
  ] as const)(
    'refuses with %s when it has deleted the file, and then starts again',
    async (reason, call, code, data) => {
      const { stepped, step, offer, piece } = await rig(false);
      await offer();
      stepped.fail(call, code);
      const fail = stepped.before;
      const release = stepped.hold(/^remove/);
      const hold = stepped.before;
      stepped.before = (each) => fail(each) ?? hold(each);
      expect(await piece(0, { data })).not.toContain('refuse');
      expect(await step(release)).toBe(`refuse ${reason}, (failed: ${reason})`);
      expect(await offer()).toBe('(started), accept 0');
    },
  );

  it('starts the next transfer only after the cleanup of a failed one', async () => {
    const { stepped, step, offer, piece } = await rig(false);
    await offer();
    const release = stepped.hold(/^remove/);
    await piece(0, { data: bytes.toReversed() });
    expect([await offer(), await step(release)]).toEqual(['(failed: superseded)', '(started), accept 0']);
  });

  it('keeps the file of an earlier run while it cannot open it, and reports that it checks it', async () => {
    const { stepped, offer, tick } = await rig(false);
    await stepped.put(
      `/raft/snapshot.incoming-9-2-${identity.checksum.toString(16).padStart(8, '0')}`,
      bytes.subarray(0, -1),
    );
    const heal = stepped.fail(/^open/);
    expect(await offer()).toBe('refuse failed, (failed: failed)');
    heal();
    expect(await offer()).toMatch(/accept [1-9]/);
    expect(await tick()).toBe('checking');
  });

  it.each([/^open/, /^syncDirectory/])('accepts nothing after a stop during %s', async (call) => {
    const { stepped, exchange, step, offer } = await rig(false);
    const release = stepped.hold(call);
    await offer();
    const stopping = exchange.stop();
    expect([await step(release), exchange.transfers]).toEqual(['', []]);
    await stopping;
  });
});
