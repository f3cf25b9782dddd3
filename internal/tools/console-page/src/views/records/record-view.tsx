import { useSignal } from '@preact/signals';
import type { FoundRecord, Topic } from '@streambus/console/schemas';
import { useResource } from '../../api/resource.ts';
import { ErrorText } from '../../parts/error-text.tsx';
import { TopicHeader } from '../../parts/topic-header.tsx';
import { linkTo, type ViewProperties } from '../../shell/router.ts';
import { useLetterStates } from './dead-letters.ts';
import { ProduceDialog } from './produce-dialog.tsx';
import { RecordDetails } from './record-details.tsx';

/** One record, at an address that can be shared. */
export function RecordView({ names: { topic = '', partition = '', offset = '' } }: ViewProperties) {
  const path = `/topics/${encodeURIComponent(topic)}`;
  const place = `${encodeURIComponent(partition)}/records/${encodeURIComponent(offset)}`;
  const { value, error } = useResource<FoundRecord>(`${path}/partitions/${place}`);
  const described = useResource<Topic>(path);
  const letters = useLetterStates(topic, value.value === undefined ? [] : [value.value]);
  const repeated = useSignal<FoundRecord | undefined>(undefined);
  return (
    <>
      <TopicHeader topic={topic} current="Records" />
      <ErrorText error={error.value ?? letters.error} />
      {value.value !== undefined && (
        <div class="panel">
          <RecordDetails
            topic={topic}
            record={value.value}
            letterState={letters.stateOf(value.value)}
            onRepeat={(record) => {
              repeated.value = record;
            }}
          />
        </div>
      )}
      <a href={linkTo(['topics', topic], { from: 'offset', at: offset, partition })}>Records from here on</a>
      {repeated.value !== undefined && (
        <ProduceDialog
          topic={topic}
          partitions={described.value.value?.partitions ?? 0}
          model={repeated.value}
          onClose={() => {
            repeated.value = undefined;
          }}
        />
      )}
    </>
  );
}
