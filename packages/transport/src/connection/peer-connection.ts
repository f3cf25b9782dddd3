import { assert, type Clock, type NetworkError, returnMemory, type Timer } from '@streambus/runtime';
import { isPeersCarrier, maxListedChannels } from '../api/channel-places.ts';
import type { NodeId } from '../api/options.ts';
import { type PeerDownReason, peerDownReasons } from '../api/reasons.ts';
import type { RoundTripWatcher } from '../api/transport.ts';
import { splitPrefix } from '../send/carried-message.ts';
import { FlightWindow, maxWindowBytes } from '../send/flight-window.ts';
import type { Outbox } from '../send/outbox.ts';
import { SlowStart } from '../send/slow-start.ts';
import { WriteBatch } from '../send/write-batch.ts';
import { counterBytes, frameKind, goodbyeBytes, maxChunkBytes } from '../wire/frame.ts';
import { FrameReader, type FrameSink } from '../wire/frame-reader.ts';
import type { Hello } from '../wire/hello.ts';
import { ProtocolViolation } from '../wire/protocol-violation.ts';
import { IdleWatch } from './idle-watch.ts';
import type { Link } from './link.ts';
import type { OpenLinks } from './open-links.ts';
import type { PeerTraffic } from './peer-traffic.ts';
import type { ChannelReceiver } from './receivers.ts';

/** Most bytes in one write to the socket. The rest waits in the outbox, where urgent messages can still overtake it. */
const maxWriteBytes = 128 * 1024;

/** Bytes that may be received before an acknowledgement is sent. */
const acknowledgeEveryBytes = maxChunkBytes;

/** After this share of a watcher's interval, a ping joins the next message, so that steady traffic needs no timer. */
const joinAfterShare = 0.75;

export interface PeerConnectionOptions {
  readonly peerId: NodeId;
  /** The hello of the peer. */
  readonly hello: Hello;
  readonly maxMessageBytes: number;
  readonly pingIntervalMs: number;
  readonly idleTimeoutMs: number;
}

export interface PeerConnectionDependencies {
  readonly clock: Clock;
  readonly link: Link;
  readonly links: OpenLinks;
  readonly outbox: Outbox;
  /** By channel number of this node. */
  readonly receivers: readonly ChannelReceiver[];
  readonly traffic: PeerTraffic;
  readonly watcher?: (() => RoundTripWatcher | undefined) | undefined;
  /** The connection has ended. Called once, and not after {@link PeerConnection.close}. */
  onDown(reason: PeerDownReason, detail: string): void;
  /** A message could not be decoded. */
  onUndecodable(channel: string, error: Error): void;
  /** A handler is at the limits of its channel, and the peer cannot pause a single channel. */
  onCannotPause(channel: string): void;
  /** Messages were sent, so the queues are shorter. */
  onSent(): void;
}

/**
 * An established connection: sends the messages of the outbox as frames, delivers received messages, and detects a
 * silent peer.
 */
export class PeerConnection implements FrameSink {
  readonly hello: Hello;
  readonly establishedMs: number;
  readonly window: FlightWindow = new FlightWindow();
  readonly #slowStart = new SlowStart();
  readonly #options: PeerConnectionOptions;
  readonly #dependencies: PeerConnectionDependencies;
  readonly #reader: FrameReader;
  readonly #batch = new WriteBatch();
  readonly #idleWatch: IdleWatch;
  /** The receivers by channel number of the peer. */
  readonly #receiverOf: readonly (ChannelReceiver | 'carrier' | undefined)[];
  readonly #receivers: ReadonlyMap<string, ChannelReceiver>;
  /** The receivers whose handlers are at the limits of their channels. */
  readonly #full = new Set<ChannelReceiver>();
  /** The receivers for which a `pause` or a `resume` is due. */
  readonly #unannounced = new Set<ChannelReceiver>();
  #flushWanted = false;
  #flushWantedMs: number | undefined;
  #defersFlushes = false;
  #socketFull = false;
  #closed = false;
  #acknowledgedBytes = 0;
  #acknowledgeWanted = false;
  #pongWanted: number | undefined;
  #pingWanted = false;
  /** The outstanding ping, and when it was first sent. There is at most one. */
  #ping: { readonly token: number; readonly sentMs: number } | undefined;
  #lastToken = 0;
  #pingedMs = Number.NEGATIVE_INFINITY;
  /** Whether messages have followed the last ping, which then says nothing about their delay. */
  #hasUnmeasured = false;
  /** Ends the watcher's interval. It is set while a ping is outstanding, or messages are unmeasured. */
  #watchTimer: Timer | undefined;

  constructor(options: PeerConnectionOptions, dependencies: PeerConnectionDependencies) {
    this.#options = options;
    this.#dependencies = dependencies;
    this.hello = options.hello;
    const { clock, receivers } = dependencies;
    this.establishedMs = clock.monotonicMs();
    const { channelNames, idleTimeoutMs } = options.hello;
    this.#receivers = new Map(receivers.map((receiver) => [receiver.channel.name, receiver]));
    this.#receiverOf = channelNames.map(
      (name) => this.#receivers.get(name) ?? (isPeersCarrier(name, channelNames) ? 'carrier' : undefined),
    );
    this.#reader = new FrameReader(this, {
      channelCount: channelNames.length,
      // The peer cannot know which channels this node lacks if its hello omits some.
      isReceived: (channel) => this.#receiverOf[channel] !== undefined || receivers.length > maxListedChannels,
      reusesMemory: (channel) => {
        const receiver = this.#receiverOf[channel];
        return receiver !== 'carrier' && receiver?.channel.reusesMemory === true;
      },
      maxMessageBytes: options.maxMessageBytes,
      canPause: options.hello.canPause === true,
    });
    const tickMs = Math.max(1, Math.min(options.pingIntervalMs, Math.floor(idleTimeoutMs / 3)));
    this.#idleWatch = new IdleWatch(
      clock,
      { tickMs, idleTimeoutMs: options.idleTimeoutMs },
      {
        onTick: () => this.#wantPing(),
        onIdle: () => {
          // If only one direction has failed, the peer still receives, and learns that the outage is not new.
          void this.close('silent');
          dependencies.onDown('silent', `nothing arrived for ${options.idleTimeoutMs} ms`);
        },
      },
    );
  }

  /** The bytes that may be in flight now. */
  get windowBytes(): number {
    return Math.min(this.window.windowBytes, this.#slowStart.limitBytes);
  }

  /** Starts to read and write. The first frame is a ping, which also tells the acceptor that its hello has arrived. */
  start(): void {
    this.#wantPing();
    for (const receiver of this.#dependencies.receivers) if (receiver.unfinished.isFull) this.noteLoad(receiver);
    this.#dependencies.link.read({
      onData: (chunk) => this.#receive(chunk),
      onDrain: () => {
        this.#socketFull = false;
        this.#flush();
      },
      onGone: (error) => this.#gone(error),
    });
  }

  get isEncrypted(): boolean {
    return this.#dependencies.link.isEncrypted;
  }

  /** When the first unflushed message was queued; undefined if there is none, or the time is unknown. */
  get flushWantedMs(): number | undefined {
    return this.#flushWanted ? this.#flushWantedMs : undefined;
  }

  /**
   * Requests a flush at the end of this turn, so that all messages of the turn are written together.
   *
   * @param nowMs - the present time, if the caller has read the clock
   */
  requestFlush(nowMs?: number): void {
    if (this.#flushWanted || this.#socketFull || this.#closed) return;
    this.#flushWanted = true;
    this.#flushWantedMs = nowMs;
    // The first flush of a turn runs as a microtask. Later messages of the same turn are flushed together at its end.
    if (!this.#defersFlushes) queueMicrotask(() => this.#flush());
  }

  /** Pauses or resumes the peer's channel, after its handler has reached the channel's limits or left them. */
  noteLoad(receiver: ChannelReceiver): void {
    const { isFull } = receiver.unfinished;
    if (isFull) this.#full.add(receiver);
    else this.#full.delete(receiver);
    if (this.hello.canPause) this.#unannounced.add(receiver);
    else if (isFull) this.#dependencies.onCannotPause(receiver.channel.name);
    this.requestFlush();
  }

  /**
   * Closes the connection and tells the peer the reason; resolves when it is closed. A node that stops first sends what
   * is queued. There are no more callbacks.
   *
   * @param reason - from the peer's point of view
   */
  async close(reason: PeerDownReason): Promise<void> {
    if (this.#closed) return;
    this.#shut();
    const { clock, link, links, outbox } = this.#dependencies;
    // No later message has to overtake these, so the flight window does not apply.
    if (reason === 'local-stop') outbox.drain(this.#batch, clock.monotonicMs());
    this.#batch.header(frameKind.goodbye, 0, goodbyeBytes);
    this.#batch.append(Uint8Array.of(peerDownReasons.indexOf(reason) + 1));
    this.#dependencies.traffic.sentBytes += this.#batch.bytes;
    link.write(this.#batch.take());
    links.end(link);
    await link.untilClosed();
  }

  onMessage(channel: number, bytes: Uint8Array): void {
    // Such a message could arrive after newer ones on the next connection.
    assert(!this.#closed, 'a closed connection delivers no message');
    const receiver = this.#receiverOf[channel];
    if (receiver === undefined) return;
    if (receiver === 'carrier') {
      this.#receiveCarried(bytes);
      return;
    }
    const error = this.#deliver(receiver, bytes);
    if (receiver.channel.reusesMemory) returnMemory([bytes]);
    if (error !== undefined) this.#dependencies.onUndecodable(receiver.channel.name, error);
  }

  #receiveCarried(bytes: Uint8Array): void {
    const carried = splitPrefix(bytes);
    if (carried === undefined) throw new ProtocolViolation('a message without the name of its channel');
    const { name, message } = carried;
    const receiver = this.#receivers.get(name);
    const error = receiver ? this.#deliver(receiver, message) : new Error('this node does not have the channel');
    if (error !== undefined) this.#dependencies.onUndecodable(name, error);
  }

  #deliver(receiver: ChannelReceiver, bytes: Uint8Array): Error | undefined {
    const { peerId, maxMessageBytes } = this.#options;
    // A paused peer adds at most a window, the message that reached the limit, and one that it had begun.
    if (receiver.unfinished.excessBytes > 2 * (maxWindowBytes + maxMessageBytes)) {
      throw new ProtocolViolation(
        `the handler of channel '${receiver.channel.name}' is slow, and the peer does not pause`,
      );
    }
    return receiver.receive(peerId, bytes);
  }

  onPause(channelName: string, isPaused: boolean): void {
    this.#dependencies.outbox.pause(channelName, isPaused);
    this.requestFlush();
  }

  onPing(token: number): void {
    this.#pongWanted = token;
  }

  onPong(token: number): void {
    if (this.#ping?.token !== token) return;
    const { clock, traffic, watcher } = this.#dependencies;
    const nowMs = clock.monotonicMs();
    const roundTripMs = nowMs - this.#ping.sentMs;
    traffic.noteRoundTrip(roundTripMs);
    this.#slowStart.roundTripMs.note(roundTripMs, nowMs);
    this.#ping = undefined;
    if (this.#hasUnmeasured) this.#watch(nowMs);
    else this.#cancelWatch();
    watcher?.()?.onRoundTrip(this.#options.peerId, roundTripMs);
  }

  onAcknowledge(receivedBytes: number): void {
    const { window } = this;
    if (receivedBytes > window.sentBytes || receivedBytes < window.sentBytes - window.inflightBytes) {
      throw new ProtocolViolation(`an acknowledgement of ${receivedBytes} bytes where ${window.sentBytes} were sent`);
    }
    this.#slowStart.acknowledged(window.acknowledged(receivedBytes, this.#dependencies.clock.monotonicMs()));
    this.requestFlush();
  }

  onGoodbye(reasonCode: number): void {
    const reason = peerDownReasons[reasonCode - 1] ?? 'ended';
    this.#fail(reason === 'local-stop' ? 'stopped' : reason, 'the peer said goodbye');
  }

  #receive(chunk: Uint8Array): void {
    this.#idleWatch.heard();
    this.#dependencies.traffic.receivedBytes += chunk.length;
    const bytesBefore = this.#reader.messageFrameBytes;
    try {
      this.#reader.read(chunk);
    } catch (thrown) {
      this.#refuse(thrown);
      return;
    }
    if (this.#pongWanted !== undefined) {
      // Messages that carry a ping are likely to get a response in this turn, which can carry the pong.
      if (this.#reader.messageFrameBytes > bytesBefore && this.#dependencies.watcher?.()) this.#deferFlushes();
      this.requestFlush();
    }
    if (this.#closed || this.#reader.messageFrameBytes - this.#acknowledgedBytes < acknowledgeEveryBytes) return;
    this.#acknowledgeWanted = true;
    this.requestFlush();
  }

  /** Rethrows a handler's exception, and also closes the connection, because the frame was only partly processed. */
  #refuse(thrown: unknown): void {
    if (!(thrown instanceof ProtocolViolation)) {
      this.#fail('protocol', 'a message handler threw');
      throw thrown;
    }
    if (this.#closed) return;
    void this.close('protocol');
    this.#dependencies.onDown('protocol', thrown.message);
  }

  #wantPing(): void {
    this.#pingWanted = true;
    this.requestFlush();
  }

  /** Adds a ping to the messages that are about to be written, if the watcher will soon need one. */
  #joinPing(nowMs: number): void {
    const { outbox, watcher } = this.#dependencies;
    const intervalMs = watcher?.()?.intervalMs;
    if (intervalMs === undefined || this.#ping !== undefined) return;
    if (nowMs - this.#pingedMs >= joinAfterShare * intervalMs && outbox.hasReady(this.#room())) this.#pingWanted = true;
  }

  #beginPing(nowMs: number): { readonly token: number; readonly sentMs: number } {
    this.#pingedMs = nowMs;
    this.#hasUnmeasured = false;
    this.#cancelWatch();
    this.#watch(nowMs);
    if (this.#watchTimer !== undefined) this.#idleWatch.postponeTick(nowMs);
    return { token: ++this.#lastToken, sentMs: nowMs };
  }

  #watch(nowMs: number): void {
    if (this.#watchTimer !== undefined || this.#closed) return;
    const { clock, watcher } = this.#dependencies;
    const intervalMs = watcher?.()?.intervalMs;
    if (intervalMs === undefined) return;
    this.#watchTimer = clock.setTimer(Math.max(0, this.#pingedMs + intervalMs - nowMs), () => this.#endInterval());
  }

  #endInterval(): void {
    const { clock, watcher } = this.#dependencies;
    const { peerId } = this.#options;
    this.#watchTimer = undefined;
    if (this.#ping !== undefined) {
      watcher?.()?.onOverdue(peerId, clock.monotonicMs() - this.#ping.sentMs);
      return;
    }
    this.#wantPing();
    if (this.#socketFull) watcher?.()?.onOverdue(peerId, 0);
  }

  #cancelWatch(): void {
    this.#watchTimer?.cancel();
    this.#watchTimer = undefined;
  }

  #flush(): void {
    this.#flushWanted = false;
    if (this.#closed || this.#socketFull) return;
    const { clock, link, outbox, traffic } = this.#dependencies;
    const nowMs = clock.monotonicMs();
    this.#joinPing(nowMs);
    this.#writeControl(nowMs);
    const messageBytes = outbox.fill(this.#batch, maxWriteBytes, this.#room(), nowMs);
    if (messageBytes > 0) this.window.sent(messageBytes, nowMs);
    if (this.#batch.bytes === 0) return;
    traffic.sentBytes += this.#batch.bytes;
    const unneeded = this.#batch.takeUnneeded();
    const onSent = unneeded.length === 0 ? undefined : (): void => returnMemory(unneeded);
    this.#socketFull = !link.write(this.#batch.take(), onSent);
    if (this.#socketFull || (messageBytes > 0 && nowMs > this.#pingedMs)) {
      this.#hasUnmeasured = true;
      if (this.#ping === undefined) this.#watch(nowMs);
    }
    this.#deferFlushes();
    if (messageBytes > 0) this.#dependencies.onSent();
    if (outbox.hasReady(this.#room())) this.requestFlush();
  }

  #room(): number {
    return Math.min(this.window.room(), this.#slowStart.room(this.window.inflightBytes));
  }

  /** Until the end of this turn. */
  #deferFlushes(): void {
    if (this.#defersFlushes) return;
    this.#defersFlushes = true;
    this.#dependencies.clock.nextTurn(() => {
      this.#defersFlushes = false;
      if (this.#flushWanted) this.#flush();
    });
  }

  #writeControl(nowMs: number): void {
    if (this.#pongWanted !== undefined) {
      this.#batch.header(frameKind.pong, 0, counterBytes);
      this.#batch.counter(this.#pongWanted);
      this.#pongWanted = undefined;
    }
    if (this.#pingWanted) {
      this.#pingWanted = false;
      // An unanswered ping is repeated with the same token, because the peer must receive data regularly.
      this.#ping ??= this.#beginPing(nowMs);
      this.#batch.header(frameKind.ping, 0, counterBytes);
      this.#batch.counter(this.#ping.token);
    }
    // Pauses precede the acknowledgement, so that the peer cannot use its new window for a full channel.
    if (this.#unannounced.size > 0) this.#writePauses();
    // A peer that cannot pause stops `normal` and `bulk` when its window is full. Pings and `urgent` continue.
    if (this.#acknowledgeWanted && (this.hello.canPause || this.#full.size === 0)) {
      this.#acknowledgeWanted = false;
      this.#acknowledgedBytes = this.#reader.messageFrameBytes;
      this.#batch.header(frameKind.acknowledge, 0, counterBytes);
      this.#batch.counter(this.#acknowledgedBytes);
    }
  }

  #writePauses(): void {
    for (const { channel, unfinished } of this.#unannounced) {
      const name = Buffer.from(channel.name);
      this.#batch.header(unfinished.isFull ? frameKind.pause : frameKind.resume, 0, name.length);
      this.#batch.append(name);
    }
    this.#unannounced.clear();
  }

  #gone(error: NetworkError | undefined): void {
    if (error === undefined) this.#fail('ended', 'the peer closed the connection');
    else this.#fail(error.code === 'NETWORK_TIMEOUT' ? 'silent' : 'reset', error.message);
  }

  #fail(reason: PeerDownReason, detail: string): void {
    if (this.#closed) return;
    this.#shut();
    this.#dependencies.link.destroy();
    this.#dependencies.onDown(reason, detail);
  }

  #shut(): void {
    assert(!this.#closed, 'a connection is shut once');
    this.#closed = true;
    this.#reader.stop();
    this.#idleWatch.stop();
    this.#cancelWatch();
  }
}
