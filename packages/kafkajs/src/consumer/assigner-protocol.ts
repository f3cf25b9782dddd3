import type { ISerializer, MemberAssignment, MemberMetadata } from '../types/cluster.ts';

/** Encodes the few primitive types that the consumer group protocol uses. */
class Writer {
  readonly #parts: Buffer[] = [];

  int16(value: number): this {
    const bytes = Buffer.alloc(2);
    bytes.writeInt16BE(value);
    this.#parts.push(bytes);
    return this;
  }

  int32(value: number): this {
    const bytes = Buffer.alloc(4);
    bytes.writeInt32BE(value);
    this.#parts.push(bytes);
    return this;
  }

  text(value: string): this {
    const bytes = Buffer.from(value);
    this.int16(bytes.length).#parts.push(bytes);
    return this;
  }

  bytes(value: Uint8Array): this {
    this.int32(value.length).#parts.push(Buffer.from(value));
    return this;
  }

  list<T>(items: readonly T[], write: (item: T) => void): this {
    this.int32(items.length);
    for (const item of items) write(item);
    return this;
  }

  finish(): Buffer {
    return Buffer.concat(this.#parts);
  }
}

/** Reads what {@link Writer} writes. */
class Reader {
  readonly #buffer: Buffer;
  #at = 0;

  constructor(buffer: Buffer) {
    this.#buffer = buffer;
  }

  int16(): number {
    this.#at += 2;
    return this.#buffer.readInt16BE(this.#at - 2);
  }

  int32(): number {
    this.#at += 4;
    return this.#buffer.readInt32BE(this.#at - 4);
  }

  text(): string {
    return this.#readBytes(this.int16()).toString();
  }

  bytes(): Buffer {
    // Members may omit the trailing field.
    return this.#at < this.#buffer.length ? this.#readBytes(this.int32()) : Buffer.alloc(0);
  }

  list<T>(read: () => T): T[] {
    return Array.from({ length: this.int32() }, read);
  }

  #readBytes(length: number): Buffer {
    const start = this.#at;
    this.#at += Math.max(0, length);
    return this.#buffer.subarray(start, this.#at);
  }
}

const memberMetadata: ISerializer<MemberMetadata> = {
  encode({ version, topics, userData = Buffer.alloc(0) }) {
    const writer = new Writer().int16(version);
    return writer
      .list(topics, (topic) => writer.text(topic))
      .bytes(userData)
      .finish();
  },
  decode(buffer) {
    const reader = new Reader(buffer);
    return { version: reader.int16(), topics: reader.list(() => reader.text()), userData: reader.bytes() };
  },
};

const memberAssignment: ISerializer<MemberAssignment> = {
  encode({ version, assignment, userData = Buffer.alloc(0) }) {
    const writer = new Writer().int16(version);
    return writer
      .list(Object.entries(assignment), ([topic, partitions]) =>
        writer.text(topic).list(partitions, (partition) => writer.int32(partition)),
      )
      .bytes(userData)
      .finish();
  },
  decode(buffer) {
    if (buffer.length < 2) return null;
    const reader = new Reader(buffer);
    const version = reader.int16();
    const assignment = Object.fromEntries(
      reader.list(() => [reader.text(), reader.list(() => reader.int32())] as const),
    );
    return { version, assignment, userData: reader.bytes() };
  },
};

/** Encodes and decodes the subscriptions and assignments that group members exchange with their leader. */
export const AssignerProtocol: {
  MemberMetadata: ISerializer<MemberMetadata>;
  MemberAssignment: ISerializer<MemberAssignment>;
} = { MemberMetadata: memberMetadata, MemberAssignment: memberAssignment };
