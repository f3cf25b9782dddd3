import { Client, credentials, type deserialize, type serialize } from '@grpc/grpc-js';

/*
 * The call `Maintenance.Status` of etcd, by its published rpc.proto.
 */

const asBuffer: serialize<Uint8Array> = (message) =>
  Buffer.from(message.buffer, message.byteOffset, message.byteLength);
const asMessage: deserialize<Uint8Array> = (bytes) => bytes;
const statusPath = '/etcdserverpb.Maintenance/Status';

/** The status of a member. Ids have 64 bits. */
export interface EtcdStatus {
  readonly memberId: bigint;
  /** 0 without a leader. */
  readonly leaderId: bigint;
}

/** A connection with one member. */
export interface EtcdClient {
  status(): Promise<EtcdStatus>;
  close(): void;
}

export function connectEtcd(port: number): EtcdClient {
  const client = new Client(`127.0.0.1:${port}`, credentials.createInsecure());
  const call = (path: string, request: Uint8Array): Promise<Uint8Array> =>
    new Promise((resolve, reject) => {
      client.makeUnaryRequest(path, asBuffer, asMessage, request, (error, response) => {
        if (error !== null) reject(error);
        else resolve(response ?? new Uint8Array(0));
      });
    });
  return {
    async status() {
      const response = readFields(await call(statusPath, new Uint8Array(0)));
      const header = readFields(response.bytes.get(1) ?? new Uint8Array(0));
      return { memberId: header.varints.get(2) ?? 0n, leaderId: response.varints.get(4) ?? 0n };
    },
    close: () => client.close(),
  };
}

interface Fields {
  readonly varints: ReadonlyMap<number, bigint>;
  readonly bytes: ReadonlyMap<number, Uint8Array>;
}

/** The fields of a protobuf message that has varints and byte strings only. */
function readFields(message: Uint8Array): Fields {
  const varints = new Map<number, bigint>();
  const bytes = new Map<number, Uint8Array>();
  let position = 0;
  const varint = (): bigint => {
    let value = 0n;
    for (let shift = 0n; ; shift += 7n) {
      const byte = message[position++] ?? 0;
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 128) return value;
    }
  };
  while (position < message.length) {
    const tag = Number(varint());
    if ((tag & 7) === 0) {
      varints.set(tag >>> 3, varint());
    } else {
      const length = Number(varint());
      bytes.set(tag >>> 3, message.subarray(position, position + length));
      position += length;
    }
  }
  return { varints, bytes };
}
