import { apis, decodeRequest, decodeRequestHeader } from '@streambus/kafka';
import type { Message } from '@streambus/raft';
import { assert } from '@streambus/runtime';
import type { Transport } from '@streambus/transport';

/** A follower tells its leader that it durably has the records between two offsets. */
export interface ReplicaReport {
  readonly via: 'fetch' | 'stream';
  /** `TOPIC_ID/PARTITION`. */
  readonly replica: string;
  readonly startOffset: number;
  readonly endOffset: number;
}

/** The messenger's kind (0 for a request) and id, and the length of the Kafka request. */
const requestPrefixBytes = 9;

interface PeerMessageListener {
  onRaft(message: Message): void;
  onReport(report: ReplicaReport): void;
}

/** Shows the listener what a broker sends to other brokers. A broker creates its own transport, so that is changed in place. */
export function tapPeerMessages(transport: Transport, { onRaft, onReport }: PeerMessageListener): void {
  const send = transport.send.bind(transport);
  const trySend = transport.trySend?.bind(transport);
  assert(trySend !== undefined, 'brokers send their requests with trySend');
  const streamed = new Map<string, string>();
  transport.send = (to, channel, message) => {
    if (channel.name === 'metadata.urgent' || channel.name === 'metadata.append') onRaft(message as Message);
    else if (channel.name === 'broker.records') {
      const { sender, chunks } = message as { readonly sender: string; readonly chunks: readonly Uint8Array[] };
      if (sender === 'follower') reportsOfStream(Buffer.concat(chunks), to, streamed).forEach(onReport);
    }
    return send(to, channel, message);
  };
  transport.trySend = (to, channel, chunks) => {
    const isRequest = channel.name === 'broker.requests' && chunks[0]?.[0] === 0;
    if (isRequest) reportsOfRequest(Buffer.concat(chunks).subarray(requestPrefixBytes)).forEach(onReport);
    return trySend(to, channel, chunks);
  };
}

function reportsOfRequest(frame: Buffer): readonly ReplicaReport[] {
  const { apiKey, apiVersion, bodyStart } = decodeRequestHeader(frame);
  if (apiKey !== apis.fetch.key) return [];
  return decodeRequest(apis.fetch, apiVersion, frame, bodyStart).topics.flatMap(({ topicId, partitions }) =>
    partitions.map(({ partition, logStartOffset, fetchOffset }) => ({
      via: 'fetch',
      replica: `${topicId}/${partition}`,
      startOffset: logStartOffset,
      endOffset: fetchOffset,
    })),
  );
}

/**
 * Reads a follower's message as docs/internals/formats/replication.md describes it.
 *
 * @param streamed - the replicas by leader and handle; those that the message starts are added
 */
function reportsOfStream(bytes: Buffer, leader: number, streamed: Map<string, string>): readonly ReplicaReport[] {
  let at = 0;
  const take = (sizeBytes: number): number => {
    at += sizeBytes;
    return at - sizeBytes;
  };
  const int32 = (): number => bytes.readInt32BE(take(4));
  const int64 = (): number => Number(bytes.readBigInt64BE(take(8)));
  const reports: ReplicaReport[] = [];
  const [_stream, _brokerEpoch, _completedBytes] = [int32(), int64(), int64()];
  for (let started = int32(); started > 0; started--) {
    const [handle, topicId, partition] = [int32(), bytes.toString('latin1', take(36), at), int32()];
    const [_leaderEpoch, endOffset, _lastEpoch, startOffset] = [int32(), int64(), int32(), int64()];
    const replica = `${topicId}/${partition}`;
    streamed.set(`${leader}/${handle}`, replica);
    reports.push({ via: 'stream', replica, startOffset, endOffset });
  }
  for (let advanced = int32(); advanced > 0; advanced--) {
    const [handle, endOffset, startOffset] = [int32(), int64(), int64()];
    const replica = streamed.get(`${leader}/${handle}`);
    assert(replica !== undefined, 'a follower reports progress only of partitions that it has started');
    reports.push({ via: 'stream', replica, startOffset, endOffset });
  }
  return reports;
}
