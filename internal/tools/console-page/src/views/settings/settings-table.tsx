import { useSignal } from '@preact/signals';
import type { Setting, SettingChanges, SettingList } from '@streambus/console/schemas';
import { send } from '../../api/request.ts';
import { useResource } from '../../api/resource.ts';
import { Badge } from '../../parts/badge.tsx';
import { FormDialog } from '../../parts/dialog.tsx';
import { EmptyState } from '../../parts/empty-state.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { Field, SearchField, Toggle } from '../../parts/field.tsx';
import { formatBytes, formatDuration } from '../../parts/format.ts';
import { notify } from '../../parts/notices.tsx';
import { Table } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';

const sources: Readonly<Record<Setting['source'], string>> = {
  topic: 'set for the topic',
  broker: 'set for this broker',
  cluster: 'set for all brokers',
  file: 'from the startup configuration',
  default: 'default',
  other: 'set',
};

/** Shows and edits settings. Settings that are set explicitly come first. */
export function SettingsTable({
  path,
  own,
}: {
  readonly path: string;
  /** The source of values that can be removed here. */
  readonly own: Setting['source'];
}) {
  const search = useSignal('');
  const edited = useSignal<Setting | undefined>(undefined);
  const { value, error, refresh } = useResource<SettingList>(path);
  const text = search.value.toLowerCase();
  const settings = (value.value?.settings ?? [])
    .filter(({ name, documentation }) => `${name} ${documentation}`.toLowerCase().includes(text))
    .toSorted((one, other) => Number(one.source === 'default') - Number(other.source === 'default'));
  const columns = [
    {
      title: 'Setting',
      cell: ({ name, documentation }: Setting) => (
        <>
          <code>{name}</code>
          <div class="faint">{documentation}</div>
        </>
      ),
    },
    {
      title: 'Value',
      cell: (setting: Setting) => (
        <>
          <SettingValue setting={setting} /> {setting.source !== 'default' && <Badge>{sources[setting.source]}</Badge>}
        </>
      ),
    },
    {
      title: 'Change',
      cell: (setting: Setting) =>
        setting.isReadOnly ? (
          <span class="faint">by a restart</span>
        ) : (
          <button
            type="button"
            class="plain"
            aria-label={`Change ${setting.name}`}
            onClick={() => {
              edited.value = setting;
            }}
          >
            Change
          </button>
        ),
    },
  ];
  return (
    <>
      <div class="toolbar">
        <SearchField label="Search settings" text={search} />
      </div>
      <ErrorText error={error.value} />
      {value.value !== undefined && settings.length === 0 && <EmptyState title="No settings to show" />}
      {settings.length > 0 && <Table label="Settings" columns={columns} rows={settings} keyOf={({ name }) => name} />}
      {edited.value !== undefined && (
        <SettingDialog
          setting={edited.value}
          canRemove={edited.value.source === own}
          onChange={async (changes) => {
            await send('PATCH', path, changes);
            notify(`Changed ${Object.keys(changes).join(', ')}.`);
            refresh();
          }}
          onClose={() => {
            edited.value = undefined;
          }}
        />
      )}
    </>
  );
}

/** The value as it is set; long times and sizes also in words. */
function SettingValue({ setting: { name, value } }: { readonly setting: Setting }) {
  if (value === null) return <span class="faint">none, or secret</span>;
  const number = Number(value);
  const words =
    value === '' || !(number >= 1024)
      ? undefined
      : name.endsWith('.ms') && number < Number.MAX_SAFE_INTEGER
        ? formatDuration(number)
        : name.endsWith('.bytes')
          ? formatBytes(number)
          : undefined;
  return (
    <>
      <Text value={value} /> {words !== undefined && <span class="faint">{words}</span>}
    </>
  );
}

function SettingDialog({
  setting: { name, value, type, documentation },
  canRemove,
  onChange,
  onClose,
}: {
  readonly setting: Setting;
  readonly canRemove: boolean;
  readonly onChange: (changes: SettingChanges) => Promise<void>;
  readonly onClose: () => void;
}) {
  const isRemoved = useSignal(false);
  return (
    <FormDialog
      title={<code>{name}</code>}
      submit="Save"
      onSubmit={(fields) => onChange({ [name]: isRemoved.value ? null : String(fields.get('value') ?? '') })}
      onClose={onClose}
    >
      {documentation !== '' && <p>{documentation}</p>}
      <Field label="Value">
        {type === 'boolean' ? (
          <select name="value" disabled={isRemoved.value}>
            {['true', 'false'].map((each) => (
              <option key={each} value={each} selected={each === value}>
                {each}
              </option>
            ))}
          </select>
        ) : (
          <input name="value" value={value ?? ''} disabled={isRemoved.value} autocomplete="off" spellcheck={false} />
        )}
      </Field>
      {canRemove && <Toggle label="Remove this value, so that the default applies" isOn={isRemoved} />}
    </FormDialog>
  );
}
