import { useSignal } from '@preact/signals';
import type { Quota, QuotaChange, QuotaList } from '@streambus/console/schemas';
import { send } from '../../api/request.ts';
import { useResource } from '../../api/resource.ts';
import { FormDialog } from '../../parts/dialog.tsx';
import { EmptyState } from '../../parts/empty-state.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { Field } from '../../parts/field.tsx';
import { formatBytes, formatCount } from '../../parts/format.ts';
import { notify } from '../../parts/notices.tsx';
import { Table } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { AccessHeader } from './access-tabs.tsx';

const quotaNames: Readonly<Record<string, readonly [title: string, unit: string]>> = {
  producer_byte_rate: ['Writes', 'bytes per second'],
  consumer_byte_rate: ['Reads', 'bytes per second'],
  request_percentage: ['CPU time', '% of one core'],
  controller_mutation_rate: ['Partition mutations', 'per second'],
  connection_creation_rate: ['New connections', 'per second'],
};

function formatQuota(name: string, value: number): string {
  const [title, unit] = quotaNames[name] ?? [name, ''];
  return name.endsWith('_byte_rate') ? `${title} ${formatBytes(value)}/s` : `${title} ${formatCount(value)} ${unit}`;
}

/** Describes the entity that a quota applies to. */
function Entity({ quota: { user, clientId, ip } }: { readonly quota: Quota }) {
  const parts = [
    ['user', user],
    ['client id', clientId],
    ['address', ip],
  ] as const;
  return (
    <>
      {parts
        .filter(([, name]) => name !== undefined)
        .map(([kind, name]) => (
          <div key={kind}>
            {name === null ? `every other ${kind}` : `${kind} `}
            {typeof name === 'string' && <Text value={name} />}
          </div>
        ))}
    </>
  );
}

/** Limits for clients. */
export function QuotasView() {
  const { value, error, refresh } = useResource<QuotaList>('/quotas');
  const edited = useSignal<Quota | undefined>(undefined);
  const quotas = value.value?.quotas;
  const edit = (quota: Quota) => () => {
    edited.value = quota;
  };
  return (
    <>
      <AccessHeader current="Quotas">
        <button type="button" class="primary" onClick={edit({ values: {} })}>
          Set quota
        </button>
      </AccessHeader>
      <ErrorText error={error.value} />
      {quotas?.length === 0 && (
        <EmptyState title="No quotas">
          <p>A client that exceeds its quota is slowed down, so that others keep their share.</p>
        </EmptyState>
      )}
      {quotas !== undefined && quotas.length > 0 && (
        <Table
          label="Quotas"
          rows={quotas}
          keyOf={({ values: _, ...entity }) => JSON.stringify(entity)}
          columns={[
            { title: 'For', cell: (quota) => <Entity quota={quota} /> },
            {
              title: 'At most',
              cell: ({ values }) =>
                Object.entries(values).map(([name, each]) => <div key={name}>{formatQuota(name, each)}</div>),
            },
            {
              title: 'Change',
              cell: (quota) => (
                <button type="button" class="plain" onClick={edit(quota)}>
                  Change
                </button>
              ),
            },
          ]}
        />
      )}
      {edited.value !== undefined && (
        <QuotaDialog
          quota={edited.value}
          onDone={refresh}
          onClose={() => {
            edited.value = undefined;
          }}
        />
      )}
    </>
  );
}

function QuotaDialog({
  quota: { values, ...entity },
  onDone,
  onClose,
}: {
  readonly quota: Quota;
  readonly onDone: () => void;
  readonly onClose: () => void;
}) {
  const isNew = Object.keys(entity).length === 0;
  const kind = useSignal<'user' | 'clientId' | 'ip'>('user');
  const isOfAddress = isNew ? kind.value === 'ip' : entity.ip !== undefined;
  const names = Object.keys(quotaNames).filter((name) => (name === 'connection_creation_rate') === isOfAddress);
  const save = async (fields: FormData): Promise<void> => {
    const name = String(fields.get('name') ?? '').trim();
    const target = isNew ? { [kind.value]: name === '' ? null : name } : entity;
    const changes = names.flatMap((key): readonly (readonly [string, number | null])[] => {
      const text = String(fields.get(key) ?? '').trim();
      if (text === '') return values[key] === undefined ? [] : [[key, null]];
      return [[key, Number(text)]];
    });
    const body: QuotaChange = { ...target, values: Object.fromEntries(changes) };
    await send('PATCH', '/quotas', body);
    notify('Changed the quota.');
    onDone();
  };
  return (
    <FormDialog title={isNew ? 'Set a quota' : 'Change a quota'} submit="Save" onSubmit={save} onClose={onClose}>
      {isNew ? (
        <div class="fields">
          <Field label="For">
            <select
              value={kind.value}
              onChange={({ currentTarget }) => {
                kind.value = currentTarget.value as 'user' | 'clientId' | 'ip';
              }}
            >
              <option value="user">a user</option>
              <option value="clientId">a client id</option>
              <option value="ip">an address</option>
            </select>
          </Field>
          <Field label="Name" hint="Empty: every one without a quota of its own">
            <input name="name" autocomplete="off" spellcheck={false} />
          </Field>
        </div>
      ) : (
        <Entity quota={{ ...entity, values }} />
      )}
      <div class="fields">
        {names.map((name) => (
          <Field key={name} label={quotaNames[name]?.[0] ?? name} hint={quotaNames[name]?.[1]}>
            <input name={name} type="number" min={0} step="any" value={values[name]} placeholder="no limit" />
          </Field>
        ))}
      </div>
    </FormDialog>
  );
}
