import type { RecordBytes } from '@streambus/console/schemas';
import { countOf } from '../../parts/format.ts';
import { Text } from '../../parts/text.tsx';

/** The beginning of a key or a value, for a table cell. */
export function Preview({ bytes }: { readonly bytes: RecordBytes }) {
  if (bytes === null) return <>–</>;
  return (
    <span class="mono">
      <Text value={bytes.text ?? countOf(bytes.size, 'byte')} length={120} />
    </span>
  );
}
