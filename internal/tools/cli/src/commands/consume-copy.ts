import { withDeadline } from '@streambus/runtime';
import type { CliContext } from '../base/context.ts';
import type { RecordDecoder } from '../client/schemas/decode-records.ts';
import { advise, warn } from '../output/warning.ts';
import type { ConsumedRecord, RecordSource } from '../records/record.ts';
import { schemaHeaderOf } from '../records/schema-header.ts';
import type { ConsumeOptions } from './consume-options.ts';
import type { RecordOutput } from './consume-output.ts';

export async function copyRecords(
  { source, decoder }: { readonly source: RecordSource; readonly decoder: RecordDecoder | undefined },
  output: RecordOutput,
  { maxMessages = Number.POSITIVE_INFINITY, timeoutMs, exitOnEnd, filter, decode }: ConsumeOptions,
  context: CliContext,
  onWritten: (records: number, bytes: number) => void,
): Promise<void> {
  let left = maxMessages;
  if (filter?.advice !== undefined) warn(context, `--filter: ${filter.advice}`, 'SB_AMBIGUOUS_FILTER');
  let mayNeedDecoding = filter !== undefined && decode !== true;
  while (left > 0) {
    const next = source.next().then((records) => ({ records }));
    const arrived = await (timeoutMs === undefined ? next : withDeadline(next, { clock: context.clock, timeoutMs }));
    if (arrived === undefined && exitOnEnd === true)
      throw new Error(`no record arrived for ${timeoutMs} ms (--timeout-ms), and the end was not reached`);
    const records = arrived?.records;
    if (records === undefined) return;
    const shown = decoder === undefined ? records : await decoder.decode(records);
    if (mayNeedDecoding && records.some(hasSchema)) {
      advise(
        context,
        'records have a schema; add --decode, so that --filter sees their fields',
        'SB_FILTER_NEEDS_DECODE',
      );
      mayNeedDecoding = false;
    }
    const matching = (filter === undefined ? shown : shown.filter(filter)).slice(0, left);
    const bytes = matching.length === 0 ? 0 : await output(matching);
    if (bytes === undefined) return;
    left -= matching.length;
    onWritten(matching.length, bytes);
    const last = matching.at(-1);
    // A group resumes after the last record that was printed.
    await source.done(left === 0 && last !== undefined ? records.slice(0, shown.indexOf(last) + 1) : records);
  }
}

/** Serializers write a zero and the schema's id before the value, or the id in a header. */
function hasSchema(record: ConsumedRecord): boolean {
  const { value } = record;
  return (value?.[0] === 0 && value.length >= 5) || schemaHeaderOf(record, 'value') !== undefined;
}
