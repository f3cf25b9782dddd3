import { ClientError } from '@streambus/client/parts';
import { escapeCodeUnit } from '@streambus/runtime';
import type { Database, Queryable } from './database.ts';
import type { OutboxSettings } from './options.ts';
import { isRecord, type NewRow, type Row, recordPrefix } from './rows.ts';

/** A row that the cluster has refused. */
export interface FailedRow {
  readonly id: string;
  readonly topic: string;
  /** The error code and message. */
  readonly error: string;
}

export interface ReadRow extends Row {
  /** A table that is dropped and created again has another OID, and so another lock. */
  readonly tableOid: string;
  /** The size of the batch up to and including this row. */
  readonly batchBytes: string;
}

/** Limits a read that passes a backlog. */
interface Scan {
  /** Results of {@link tenantOf}. */
  readonly skippedTenants: readonly string[];
  readonly lastPosition: string;
}

/**
 * A job's key is cut out of the text, because PostgreSQL's JSON operators are slower, and fail for a row that has a NUL
 * anywhere. Keys that differ only after a quotation mark count as one tenant, which keeps their order too.
 */
const beforeJobKey = ',"key":"';
/** Of a record's key, only these first bytes count. They fit into one line of Base64, without padding. */
const tenantKeyBytes = 54;
const tenantOfRow = `topic || ' ' || case when options::text like '${recordPrefix}%'
  then coalesce(encode(substring(key for ${tenantKeyBytes}), 'base64'), '')
  else split_part(split_part(options::text, '${beforeJobKey}', 2), '"', 1) end`;

/** The topic of a row, and the key of its record or job if it has one. */
export function tenantOf(row: Row): string {
  const { topic, key, options } = row;
  if (isRecord(row)) return `${topic} ${key?.slice(0, (tenantKeyBytes / 3) * 4) ?? ''}`;
  return `${topic} ${options.split(beforeJobKey, 2)[1]?.split('"', 1)[0] ?? ''}`;
}

/**
 * Selects the rows of {@link identify}. It matches the ids too, because `truncate … restart identity` gives the same
 * positions to other rows.
 *
 * The statistics of an outbox are usually those of an almost empty table. The range and `is true` leave the planner
 * one choice whatever it estimates: it scans that range of the index, and looks each row up in a hash table.
 */
const identifiedRows = `not failed and position between $3::text::bigint and $4::text::bigint
  and ((position, id) in (select * from unnest((select $1::text::bigint[]), (select $2::text::uuid[])))) is true`;

function identify(rows: readonly Row[]): (string | null)[] {
  const sorted = rows.toSorted((one, other) => Number(BigInt(one.position) - BigInt(other.position)));
  const positions = sorted.map((row) => row.position);
  return [toArray(positions), toArray(sorted.map((row) => row.id)), positions[0] ?? null, positions.at(-1) ?? null];
}

/** The first key of the advisory lock, "SBOX" in ASCII. The second is the OID of the table, or 0 during `install`. */
const lockClass = 0x53424f58;

/**
 * All SQL of an outbox. Values and results are strings, so that a driver's type conversions do not matter. PostgreSQL
 * repeats a cast from text for each row, so arrays and table names are cast in a subquery, which runs once.
 */
export class OutboxTable {
  /** The statement that creates the table. */
  readonly definition: string;
  /** Whether the application has not chosen between notifications and polling. */
  readonly hasDefaultChannel: boolean;
  readonly #name: string;
  /** The name as a value of the type `regclass`, which has no Unicode escapes. */
  readonly #regclass: string;
  readonly #channel: string | false;
  #returnsTransactionIds = false;

  constructor({ table, schema, channel }: OutboxSettings) {
    this.hasDefaultChannel = channel === undefined;
    const path = schema === undefined ? [table] : [schema, table];
    this.#name = path.map(quoteInStatement).join('.');
    this.#regclass = path.map(quote).join('.');
    this.#channel = channel ?? false;
    // With a cache above 1, a later transaction of another connection could get a lower position.
    this.definition = `create table if not exists ${this.#name} (
  position bigint generated always as identity (cache 1),
  id uuid not null,
  topic text not null,
  key bytea,
  value bytea,
  options json not null,
  due_at timestamptz,
  created_at timestamptz not null default clock_timestamp(),
  failed boolean not null default false,
  error text,
  primary key (failed, position)
)`;
  }

  get notifies(): boolean {
    return this.#channel !== false;
  }

  /** Whether an insert has returned its transaction id. A test double does not, and expects no other query. */
  get returnsTransactionIds(): boolean {
    return this.#returnsTransactionIds;
  }

  /** Concurrent `create table if not exists` statements can fail, so a lock serializes them. */
  async install(database: Queryable): Promise<void> {
    await database.query(`select pg_advisory_xact_lock(${lockClass}, 0); ${this.definition}`, []);
  }

  /**
   * @param after - the id of a transaction whose rollback prevents the insert
   * @returns the id of the row's transaction, if the result has rows as that of `pg` does
   */
  async insert(transaction: Queryable, row: NewRow, after: string | undefined): Promise<string | undefined> {
    const notify = this.#channel === false ? '' : `, pg_notify($8::text, '')::text`;
    const text = `insert into ${this.#name} (id, topic, key, value, options, due_at)
      select $1::text::uuid, $2::text, decode($3::text, 'base64'), decode($4::text, 'base64'), $5::text::json,
        clock_timestamp() + $6::text::float8 * interval '1 millisecond'
      where txid_status($7::text::bigint) is distinct from 'aborted'
      returning txid_current()::text as txid${notify}`;
    const values = [row.id, row.topic, row.key, row.value, row.options, row.delayMs, after ?? null];
    if (this.#channel !== false) values.push(this.#channel);
    const txid = transactionIdOf(await transaction.query(text, values));
    this.#returnsTransactionIds ||= txid !== undefined;
    if (after === undefined || txid === after) return txid;
    if (txid === undefined) {
      const message = `the transaction was rolled back before the row for ${row.topic} had its turn`;
      throw new ClientError('CLIENT_INVALID', message);
    }
    // Outside a transaction, each insert has its own id and is committed by now.
    if (await isCommitted(transaction, txid)) return txid;
    const message = `the transaction ended before the row for ${row.topic} had its turn, so the row has joined the next one on its connection; await each call before you commit`;
    throw new ClientError('CLIENT_INVALID', message, { outcome: 'unknown' });
  }

  /**
   * Takes the relay's lock until the session ends, or only for this statement, to see whether it is free.
   *
   * @returns the OID of the table, or undefined if another relay has the lock
   */
  async tryLock(connection: Database, scope: 'session' | 'statement'): Promise<string | undefined> {
    const lock = scope === 'session' ? 'pg_try_advisory_lock' : 'pg_try_advisory_xact_lock';
    const text = `select $1::text::regclass::oid::text as oid
      where ${lock}(${lockClass}, $1::text::regclass::oid::int)`;
    const [locked] = (await connection.query(text, [this.#regclass])).rows as { oid: string }[];
    return locked?.oid;
  }

  /** The query has no parameters, because their portal would keep a snapshot while the transaction is idle. */
  async tryLockInTransaction(connection: Database, tableOid: string): Promise<boolean> {
    const text = `select 1 where pg_try_advisory_xact_lock(${lockClass}, ${Number(tableOid)}::oid::int)`;
    return (await connection.query(text, [])).rows.length > 0;
  }

  async listen(connection: Database): Promise<void> {
    if (this.#channel !== false) await connection.query(`listen ${quote(this.#channel)}`, []);
  }

  /**
   * Reads the oldest committed rows. It always starts at the beginning: positions are assigned before the commit, so a
   * cursor would skip rows that commit late.
   *
   * @param inFlight - rows to leave out
   */
  async read(
    connection: Database,
    maxRows: number,
    maxBytes: number,
    skippedTopics: string[],
    inFlight: readonly Row[] = [],
    scan?: Scan,
  ): Promise<ReadRow[]> {
    const ofScan = `and position <= (select $6::text::bigint) and ${tenantOfRow} not in (select unnest($7::text::text[]))`;
    const text = `select position::text, id::text, topic, encode(key, 'base64') as key,
        encode(value, 'base64') as value, options::text, (select $4::text::regclass::oid::text) as "tableOid",
        (bytes_before + bytes)::text as "batchBytes",
        ceil(extract(epoch from due_at) * 1000)::bigint::text as "dueMs"
      from (
        select *, sum(bytes) over (order by position) - bytes as bytes_before
        from (
          select *, coalesce(length(key), 0) + coalesce(length(value), 0) + octet_length(options::text) as bytes
          from ${this.#name} where not failed and topic not in (select unnest($3::text::text[]))
            and position not in (select unnest((select $5::text::bigint[]))) ${scan === undefined ? '' : ofScan}
          order by position limit $1::text::int
        ) as oldest
      ) as batch
      where bytes_before < $2::text::bigint order by batch.position`;
    const positions = toArray(inFlight.map((row) => row.position));
    const values = [String(maxRows), String(maxBytes), toArray(skippedTopics), this.#regclass, positions];
    if (scan !== undefined) values.push(scan.lastPosition, toArray(scan.skippedTenants));
    return (await connection.query(text, values)).rows as ReadRow[];
  }

  /** Those of `rows` whose topic and key are also those of a row that `batch` has passed. */
  async withKeyOfOtherRow(connection: Database, rows: readonly Row[], batch: readonly Row[]): Promise<Row[]> {
    const text = `select distinct topic, encode(key, 'base64') as key from ${this.#name}
      where not failed and position < (select $1::text::bigint)
        and (key in (select decode(unnest($2::text::text[]), 'base64'))) is true
        and position not in (select unnest((select $3::text::bigint[])))`;
    const positions = batch.map((row) => row.position);
    const values = [positions.at(-1) ?? null, toArray(rows.flatMap((row) => row.key ?? [])), toArray(positions)];
    const others = (await connection.query(text, values)).rows as Pick<Row, 'topic' | 'key'>[];
    const names = new Set(others.map(({ topic, key }) => `${topic} ${key}`));
    return rows.filter(({ topic, key }) => names.has(`${topic} ${key}`));
  }

  /** Whether {@link read} would find a row above a position. It does not pass the deleted rows below. */
  async hasRowAfter(connection: Database, position: string, skippedTopics: string[]): Promise<boolean> {
    const text = `select 1 from ${this.#name}
      where not failed and position > $1::text::bigint and topic not in (select unnest($2::text::text[]))
      order by position limit 1`;
    return (await connection.query(text, [position, toArray(skippedTopics)])).rows.length > 0;
  }

  /** Whether all of these rows still wait to be sent. */
  async hasAll(connection: Database, rows: readonly Row[]): Promise<boolean> {
    const text = `select 1 from ${this.#name} where ${identifiedRows} having count(*) = ${rows.length}`;
    return (await connection.query(text, identify(rows))).rows.length > 0;
  }

  async delete(connection: Database, rows: readonly Row[]): Promise<void> {
    await connection.query(`delete from ${this.#name} where ${identifiedRows}`, identify(rows));
  }

  /** An error may quote the record. A database that is not in UTF-8 gets it in ASCII, because it refuses characters that it lacks. */
  async setAside(connection: Database, { position, id }: Row, error: string): Promise<void> {
    const text = `update ${this.#name} set failed = true, error = case getdatabaseencoding()
        when 'UTF8' then convert_from(decode($3::text, 'base64'), 'UTF8') else $4::text end
      where not failed and position = $1::text::bigint and id = $2::text::uuid`;
    const message = error.replaceAll('\0', '\ufffd');
    const ascii = message.replaceAll(/[\x80-\uffff]/g, escapeCodeUnit);
    await connection.query(text, [position, id, Buffer.from(message).toString('base64'), ascii]);
  }

  /**
   * Returns the jobs to the relay that one with an older client has set aside because it did not know their
   * options. That happens during a deployment, while an old instance of the application has the lock.
   */
  async retryUnknownOptions(connection: Database): Promise<void> {
    const rows = `failed and error ~ '^CLIENT_INVALID: add has no option (addId|keepId|keepMs|key|keyConcurrency|priority);'`;
    // A relay that never sets a row aside works without the UPDATE privilege.
    if ((await connection.query(`select 1 from ${this.#name} where ${rows} limit 1`, [])).rows.length === 0) return;
    await connection.query(`update ${this.#name} set failed = false, error = null where ${rows}`, []);
  }

  async failed(database: Database, limit: number): Promise<FailedRow[]> {
    const text = `select id::text, topic, error from ${this.#name} where failed order by position limit $1::text::int`;
    return (await database.query(text, [String(limit)])).rows as FailedRow[];
  }

  async retry(database: Database, id: string | null): Promise<number> {
    const text = `with retried as (
        update ${this.#name} set failed = false, error = null
        where failed and ($1::text is null or id::text = $1::text) returning 1
      ) select count(*)::text as count from retried`;
    const [result] = (await database.query(text, [id])).rows as { count: string }[];
    return Number(result?.count);
  }
}

export async function currentTransactionId(connection: Queryable): Promise<string | undefined> {
  return transactionIdOf(await connection.query('select txid_current()::text as txid', []));
}

export function transactionIdOf(result: unknown): string | undefined {
  return (result as { rows?: { txid?: string }[] } | undefined)?.rows?.[0]?.txid;
}

async function isCommitted(connection: Queryable, txid: string): Promise<boolean> {
  const result = await connection.query('select txid_status($1::text::bigint) as status', [txid]);
  return (result as { rows: { status: string | null }[] }).rows[0]?.status === 'committed';
}

function quote(identifier: string): string {
  return `"${identifier.replaceAll('"', '""')}"`;
}

/** Also escapes `$` and `?`, because query builders and their adapters take them for parameters. */
function quoteInStatement(name: string): string {
  const quoted = quote(name);
  if (!/[$?]/.test(name)) return quoted;
  return `U&${quoted.replaceAll('\\', '\\\\').replaceAll('$', '\\0024').replaceAll('?', '\\003f')}`;
}

/** Formats an array literal. */
function toArray(values: readonly string[]): string {
  return `{${values.map((value) => `"${value.replaceAll(/["\\]/g, '\\$&')}"`).join(',')}}`;
}
