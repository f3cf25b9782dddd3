import { joinBytes } from '@streambus/runtime';
import { crc32c } from '@streambus/runtime/crc32c';
import { asBuffer, FieldReader, FieldWriter } from './fields.ts';
import { noTables, type Stored, type Tables } from './rows.ts';
import { TableRows } from './table-rows.ts';

/*
 * The format of snapshots and exports (docs/internals/formats/store.md): a header, blocks of rows, and an empty block.
 * Each checksum continues the previous one, so that a missing or repeated block is detected too.
 */
const magic = Buffer.from('SBSTORE');
const version = 1;
const headerBytes = magic.length + 1;
const blockHeaderBytes = 8;

/** A block ends with the row that reaches this size. Encoding or decoding one takes about a millisecond at most. */
export const blockBytes: number = 16 * 1024;

/** Encodes block by block, on demand. The tables are immutable, so later transactions do not affect the result. */
export function* snapshotPieces(tables: Tables): Generator<Uint8Array, void, void> {
  yield Uint8Array.of(...magic, version);
  let checksum = 0;
  for (const payload of payloadsOf(tables)) {
    checksum = crc32c(payload, checksum);
    const block = Buffer.allocUnsafe(blockHeaderBytes + payload.length);
    block.writeUInt32BE(payload.length, 0);
    block.writeUInt32BE(checksum, 4);
    block.set(payload, blockHeaderBytes);
    yield block;
  }
}

/** Each payload is valid until the next one is requested. */
function* payloadsOf(tables: Tables): Generator<Uint8Array, void, void> {
  const fields = new FieldWriter();
  for (const [name, rows] of tables) {
    for (const [key, value] of rows.scan()) {
      if (fields.length === 0) fields.text(name);
      fields.text(key);
      fields.value(value);
      if (fields.length < blockBytes) continue;
      yield fields.bytes;
      fields.clear();
    }
    if (fields.length > 0) yield fields.bytes;
    fields.clear();
  }
  yield fields.bytes;
}

type Expected =
  | { readonly part: 'header' | 'block header' | 'nothing'; readonly bytes: number }
  | { readonly part: 'payload'; readonly bytes: number; readonly checksum: number };

/** Decodes a snapshot that arrives in pieces of any size. Its methods throw an Error that says what is wrong. */
export class SnapshotDecoder {
  #tables: Tables = noTables;
  #expected: Expected = { part: 'header', bytes: headerBytes };
  /** The beginning of the expected part. */
  #gathered: Uint8Array[] = [];
  #gatheredBytes = 0;
  #position = 0;
  #checksum = 0;

  add(piece: Uint8Array): void {
    for (let at = 0; at < piece.length;) {
      if (this.#expected.part === 'nothing') throw new Error(`it continues after its end at byte ${this.#position}`);
      const taken = piece.subarray(at, at + this.#expected.bytes - this.#gatheredBytes);
      at += taken.length;
      this.#gathered.push(taken);
      this.#gatheredBytes += taken.length;
      if (this.#gatheredBytes < this.#expected.bytes) return;
      const part = this.#gathered.length === 1 ? taken : joinBytes(this.#gathered);
      this.#gathered = [];
      this.#gatheredBytes = 0;
      this.#expected = this.#decode(asBuffer(part));
      this.#position += part.length;
    }
  }

  finish(): Tables {
    if (this.#expected.part === 'nothing') return this.#tables;
    throw new Error(`it is incomplete, and ends after ${this.#position + this.#gatheredBytes} bytes`);
  }

  /** @returns what follows the part */
  #decode(part: Buffer): Expected {
    const expected = this.#expected;
    if (expected.part === 'block header') {
      const [bytes, checksum] = [part.readUInt32BE(0), part.readUInt32BE(4)];
      if (bytes > 0) return { part: 'payload', bytes, checksum };
      if (checksum !== this.#checksum) throw this.#damaged();
      return { part: 'nothing', bytes: 0 };
    }
    if (expected.part === 'payload') this.#addRows(part, expected.checksum);
    else checkHeader(part);
    return { part: 'block header', bytes: blockHeaderBytes };
  }

  #addRows(payload: Uint8Array, checksum: number): void {
    this.#checksum = crc32c(payload, this.#checksum);
    if (this.#checksum !== checksum) throw this.#damaged();
    const fields = new FieldReader(payload);
    const name = fields.text();
    const rows: [string, Stored][] = [];
    do {
      const [key, value] = [fields.text(), fields.value()];
      if (fields.broken || value === undefined) throw this.#damaged();
      rows.push([key, value]);
    } while (!fields.atEnd);
    const table = this.#tables.get(name) ?? TableRows.empty;
    this.#tables = this.#tables.set(name, table.withAppended(rows));
  }

  #damaged(): Error {
    return new Error(`it is damaged in the block at byte ${this.#position}`);
  }
}

function checkHeader(header: Buffer): void {
  if (!magic.equals(header.subarray(0, magic.length))) {
    throw new Error(
      `it is not the state of a store, which begins with "${magic}"; a snapshot file needs readSnapshotFile`,
    );
  }
  const found = header[magic.length];
  if (found !== version) throw new Error(`it has format ${found}, and this version reads format ${version}`);
}
