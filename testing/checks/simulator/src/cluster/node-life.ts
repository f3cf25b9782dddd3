import type { Message } from '@streambus/raft';
import {
  createRaftChannels,
  createRaftNode,
  type RaftChannels,
  type RaftNode,
  RaftNodeError,
  type RaftTransport,
  type StateMachine,
} from '@streambus/raft-node';
import { lookInside } from '@streambus/raft-node/testing';
import { type Logger, silentLogger, toError } from '@streambus/runtime';
import { createTransport, type Transport } from '@streambus/transport';
import { withErrorLines } from '../setup/error-lines.ts';
import { beginSubject, createSubject } from '../subjects/subject.ts';
import { clusterId, hostOf, type Life, type LifeParts, peerPort } from './life.ts';

const directory = '/raft';

/** Starts a node of Raft over a transport, with a state machine of the simulation. */
export function beginNodeLife(parts: LifeParts): Life {
  const { process, watch } = parts;
  const { observer, trace, configuration } = parts.cluster;
  const channels = createRaftChannels();
  const subject = createSubject(configuration, process, {
    onApplied: (applied) => observer.onApplied(watch, applied),
    onRestored: (index, digest) => observer.onRestored(watch, index, digest),
    onDelta: (delta, state) => observer.onDelta(watch, delta, state),
  });
  const logger = trace.loggerOf(process.name);
  const transport = createNodeTransport(parts, channels, logger);
  const node = createNode(parts, channels, subject.stateMachine, observed(parts, transport, channels), logger);
  beginSubject(subject, node);
  const life: Life = {
    process,
    watch,
    node,
    transport,
    subject,
    channels,
    started: false,
    hasMetadata: false,
    failed: false,
  };
  node.subscribe((event) => {
    observer.onEvent(watch, event);
    if (event.type === 'failed') fail(parts, life, event.error);
  });
  transport
    .start()
    .then(() => node.start())
    .then(
      () => begun(parts, life),
      (thrown) => fail(parts, life, toError(thrown)),
    );
  return life;
}

function begun({ watch, cluster: { observer } }: LifeParts, life: Life): void {
  const inside = lookInside(life.node);
  if (inside === undefined) return;
  life.started = true;
  watch.begin(inside.raft, inside.log);
  observer.onStarted(watch);
}

function fail({ watch, cluster: { observer, trace } }: LifeParts, life: Life, error: Error): void {
  life.failed = true;
  trace.line(life.process.name, `fails: ${error.message}`);
  const known =
    error instanceof RaftNodeError ? error : new RaftNodeError('RAFT_NODE_BROKEN', error.message, { cause: error });
  observer.onFailed(watch, known);
}

function createNodeTransport(
  { member, process, watch, cluster }: LifeParts,
  channels: RaftChannels,
  logger: Logger | undefined,
): Transport {
  const { ids, configuration, network } = cluster;
  return createTransport(
    {
      ...configuration.transport,
      clusterId,
      nodeId: member.id,
      incarnation: watch.life,
      listen: { host: member.machine.host, port: peerPort },
      peers: ids.map((id) => ({ id, address: { host: hostOf(id), port: peerPort } })),
      channels: channels.all,
      plaintext: 'anywhere-without-encryption',
      pingIntervalMs: Math.floor(configuration.transport.idleTimeoutMs / 3),
      handshakeTimeoutMs: configuration.transport.connectTimeoutMs,
    },
    {
      clock: process.clock,
      random: process.random,
      network: network.portOf(process, member.machine),
      ...(logger && { logger }),
    },
  );
}

function createNode(
  { member, process, cluster }: LifeParts,
  channels: RaftChannels,
  stateMachine: StateMachine,
  transport: RaftTransport,
  logger: Logger | undefined,
): RaftNode {
  const { voters, configuration } = cluster;
  const isVoter = member.isFirst;
  return createRaftNode(
    {
      ...configuration.node,
      clusterId,
      nodeId: member.id,
      storage: { directory, whenEmpty: isVoter ? 'bootstrap' : 'join' },
      ...(isVoter && { members: voters }),
    },
    {
      disk: member.disk.portOf(process),
      clock: process.clock,
      random: process.random,
      stateMachine,
      network: { transport, channels },
      // Without a logger of its own, the node would report each injected disk fault as a process warning.
      logger: logger ?? withErrorLines(silentLogger, () => {}),
    },
  );
}

/** The transport, but a listener gets what the node sends. */
function observed({ watch, cluster }: LifeParts, transport: Transport, channels: RaftChannels): RaftTransport {
  const { observer } = cluster;
  return {
    send: (to, channel, message) => {
      const isRaft = (channel as unknown) === channels.urgent || (channel as unknown) === channels.append;
      if (isRaft) observer.onSent(watch, message as Message);
      return transport.send(to, channel, message);
    },
    receive: (channel, handler) => transport.receive(channel, handler),
    subscribe: (listener) => transport.subscribe(listener),
    connectedPeers: () => transport.connectedPeers(),
  };
}
