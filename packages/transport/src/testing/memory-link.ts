import type { Clock, Timer } from '@streambus/runtime';
import type { NodeId } from '../api/options.ts';
import type { PeerDownReason } from '../api/reasons.ts';

/** The parts of the hub that a link uses. */
export interface LinkWire {
  readonly clock: Clock;
  /** How long the next parcel takes. */
  nextDelayMs(): number;
  isCut(from: NodeId, to: NodeId): boolean;
}

/** The owner of one end of a link. */
export interface LinkOwner {
  readonly nodeId: NodeId;
  readonly frozen: boolean;
  readonly idleTimeoutMs: number;
  onMessage(channelName: string, bytes: Uint8Array): void;
  /**
   * Called once when the link ends, except through this owner's {@link LinkEnd.close}. `hasLost` says whether sent
   * messages were lost.
   */
  onClosed(reason: PeerDownReason, hasLost: boolean): void;
  /** The other end can take more. */
  onArrived(): void;
  /** Whether the handler of this channel is at its limits. */
  isFull(channelName: string): boolean;
}

/** Maximum bytes in flight in each direction before `normal` and `bulk` wait. */
export const windowBytes = 65_536;

/** The overhead counted for each parcel, so that the number of empty parcels is bounded too. */
const parcelOverheadBytes = 16;

type Parcel = { readonly dueMs: number; readonly weight: number } & (
  | { readonly channelName: string; readonly bytes: Uint8Array }
  | { readonly closes: PeerDownReason }
);

/**
 * One end of the connection between two nodes. Messages from the other end stay in flight here, in order, until they
 * are due and no fault blocks them. When an end closes, messages in flight are lost, except those sent before a
 * goodbye.
 */
export class LinkEnd {
  readonly #wire: LinkWire;
  readonly #owner: LinkOwner;
  /** Points to this end until the two ends are paired. */
  #other: LinkEnd = this;
  #open = true;
  /** Messages in flight to this end. */
  readonly #parcels: Parcel[] = [];
  #parcelBytes = 0;
  /** Whether a message sent from this end was lost. */
  #hasLost = false;
  #armed = false;
  #delivery: Timer | undefined;
  #silence: Timer | undefined;

  private constructor(wire: LinkWire, owner: LinkOwner) {
    this.#wire = wire;
    this.#owner = owner;
  }

  static pair(wire: LinkWire, first: LinkOwner, second: LinkOwner): readonly [LinkEnd, LinkEnd] {
    const ends = [new LinkEnd(wire, first), new LinkEnd(wire, second)] as const;
    ends[0].#other = ends[1];
    ends[1].#other = ends[0];
    return ends;
  }

  /** Sent here, and not arrived at the other end. */
  get inflightBytes(): number {
    return this.#other.#parcelBytes;
  }

  /** Whether the other end takes no further messages on this channel. */
  isPaused(channelName: string): boolean {
    return this.#other.#owner.isFull(channelName);
  }

  /** Lets the other end check again which channels are paused. */
  noteLoad(): void {
    this.#other.#owner.onArrived();
  }

  send(channelName: string, bytes: Uint8Array): void {
    this.#other.#push({ ...this.#due(bytes.length), channelName, bytes });
  }

  /** Closes this side. The other side receives the reason after all earlier messages, once the link delivers again. */
  close(reason: PeerDownReason): void {
    if (!this.#open) return;
    this.#end();
    this.#other.#push({ ...this.#due(0), closes: reason });
  }

  /** Closes both ends immediately. Messages in flight are lost. */
  reset(): void {
    const ends = [this, this.#other].filter((end) => end.#open);
    for (const end of ends) end.#end();
    for (const end of ends) end.#owner.onClosed('reset', end.#hasLost);
  }

  /** Re-evaluates the faults that block delivery, after they have changed. */
  refresh(): void {
    this.#watchSilence();
    this.#arm();
  }

  #due(bytes: number): { dueMs: number; weight: number } {
    const lastDueMs = this.#other.#parcels.at(-1)?.dueMs ?? 0;
    const dueMs = Math.max(lastDueMs, this.#wire.clock.monotonicMs() + this.#wire.nextDelayMs());
    return { dueMs, weight: bytes + parcelOverheadBytes };
  }

  #push(parcel: Parcel): void {
    if (!this.#open) {
      this.#lose(parcel);
      return;
    }
    this.#parcels.push(parcel);
    this.#parcelBytes += parcel.weight;
    this.#arm();
  }

  #arm(): void {
    const head = this.#parcels[0];
    if (this.#armed || head === undefined || !this.#letsThrough()) return;
    this.#armed = true;
    const waitMs = head.dueMs - this.#wire.clock.monotonicMs();
    if (waitMs > 0) this.#delivery = this.#wire.clock.setTimer(waitMs, () => this.#deliver());
    else this.#wire.clock.nextTurn(() => this.#deliver());
  }

  #deliver(): void {
    this.#armed = false;
    try {
      while (this.#letsThrough()) {
        const parcel = this.#parcels[0];
        if (parcel === undefined || parcel.dueMs > this.#wire.clock.monotonicMs()) break;
        this.#parcels.shift();
        this.#parcelBytes -= parcel.weight;
        this.#unpack(parcel);
      }
    } finally {
      this.#arm();
    }
    if (this.#open) this.#other.#owner.onArrived();
  }

  #unpack(parcel: Parcel): void {
    if ('closes' in parcel) {
      this.#end();
      this.#owner.onClosed(parcel.closes, this.#hasLost);
    } else {
      // A copy, so that the two nodes share nothing.
      this.#owner.onMessage(parcel.channelName, new Uint8Array(parcel.bytes));
    }
  }

  #lose(parcel: Parcel): void {
    if ('bytes' in parcel) this.#other.#hasLost = true;
  }

  #letsThrough(): boolean {
    return this.#open && !this.#owner.frozen && !this.#isCutOff();
  }

  #isCutOff(): boolean {
    return this.#wire.isCut(this.#other.#owner.nodeId, this.#owner.nodeId);
  }

  /** There are no pings, so the idle timeout runs only while a fault blocks traffic from the other end. */
  #watchSilence(): void {
    // A frozen process fires no timers. When it resumes, it first reads what has arrived.
    const isSilent = this.#open && !this.#owner.frozen && (this.#isCutOff() || this.#other.#owner.frozen);
    if (isSilent) {
      this.#silence ??= this.#wire.clock.setTimer(this.#owner.idleTimeoutMs, () => this.#dieOfSilence());
    } else {
      this.#silence?.cancel();
      this.#silence = undefined;
    }
  }

  #dieOfSilence(): void {
    const hasLost = this.#hasLost || this.inflightBytes > 0;
    this.close('reset');
    this.#owner.onClosed('silent', hasLost);
  }

  #end(): void {
    this.#open = false;
    for (const parcel of this.#parcels.splice(0)) this.#lose(parcel);
    this.#parcelBytes = 0;
    this.#delivery?.cancel();
    this.#silence?.cancel();
    this.#silence = undefined;
  }
}
