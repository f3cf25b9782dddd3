import type { SubjectDescription, VersionChanges, VersionDescription } from '@streambus/console/schemas';
import { useResource } from '../../api/resource.ts';
import { ErrorText } from '../../parts/error-text.tsx';
import { PageHead } from '../../parts/page-head.tsx';
import { CopyButton } from '../../parts/snippet.tsx';
import { Text } from '../../parts/text.tsx';
import { linkTo, type ViewProperties } from '../../shell/router.ts';
import { Fact } from '../lists/figures.tsx';
import { formatNames } from './format-names.ts';

/** A subject: one version of its schema, and what changed since another one. */
export function SubjectView({ names: { subject = '' }, parameters }: ViewProperties) {
  const path = `/subjects/${encodeURIComponent(subject)}`;
  const { value, error } = useResource<SubjectDescription>(path);
  const versions = value.value?.versions ?? [];
  const chosen = Number(parameters.get('version') ?? versions.at(-1) ?? 0);
  const before = versions.filter((version) => version < chosen).at(-1);
  // 0: the schema alone.
  const since = Number(parameters.get('since') ?? before ?? 0);
  const show = (next: { readonly version?: number; readonly since?: number }): void => {
    const query = {
      version: String(next.version ?? chosen),
      ...(next.since !== undefined && { since: `${next.since}` }),
    };
    window.location.replace(linkTo(['schemas', subject], query));
  };
  return (
    <>
      <PageHead title={<Text value={subject} />} />
      <ErrorText error={error.value} />
      {value.value !== undefined && (
        <>
          <div class="toolbar">
            <VersionSelect
              label="Version"
              versions={versions}
              value={chosen}
              onChange={(version) => show({ version })}
            />
            <VersionSelect
              label="Changes since"
              versions={versions.filter((version) => version !== chosen)}
              value={since}
              none="nothing"
              onChange={(version) => show({ since: version })}
            />
            {value.value.compatibility !== null && (
              <span class="faint">Compatibility: {value.value.compatibility}</span>
            )}
          </div>
          <Version key={chosen} path={path} version={chosen} isShown={since === 0} />
          {since !== 0 && <Changes key={`${since}-${chosen}`} path={path} from={since} to={chosen} />}
        </>
      )}
    </>
  );
}

function VersionSelect({
  label,
  versions,
  value,
  none,
  onChange,
}: {
  readonly label: string;
  readonly versions: readonly number[];
  readonly value: number;
  /** The label for the value 0. */
  readonly none?: string;
  readonly onChange: (version: number) => void;
}) {
  return (
    <label>
      {label}{' '}
      <select value={value} onChange={({ currentTarget }) => onChange(Number(currentTarget.value))}>
        {none !== undefined && <option value={0}>{none}</option>}
        {versions.toReversed().map((version) => (
          <option key={version} value={version}>
            {version}
          </option>
        ))}
      </select>
    </label>
  );
}

function Version({
  path,
  version,
  isShown,
}: {
  readonly path: string;
  readonly version: number;
  /** Whether the text is shown: the changes contain it too. */
  readonly isShown: boolean;
}) {
  const { value, error } = useResource<VersionDescription>(`${path}/versions/${version}`);
  const found = value.value;
  if (found === undefined) return <ErrorText error={error.value} />;
  return (
    <>
      <div class="facts">
        <dl class="facts">
          <Fact name="Format">{formatNames[found.type]}</Fact>
          <Fact name="Schema id">{found.id}</Fact>
          {found.references.map((reference) => (
            <Fact key={reference.name} name="Uses">
              <a href={linkTo(['schemas', reference.subject], { version: `${reference.version}` })}>
                <Text value={reference.name} />
              </a>
            </Fact>
          ))}
        </dl>
        <CopyButton text={found.text} />
      </div>
      {isShown && (
        <pre class="panel diff" tabindex={0}>
          <Text value={found.text} length={Number.POSITIVE_INFINITY} hasLines />
        </pre>
      )}
    </>
  );
}

const signs = { same: ' ', added: '+', removed: '−' } as const;

function Changes({ path, from, to }: { readonly path: string; readonly from: number; readonly to: number }) {
  const { value, error } = useResource<VersionChanges>(`${path}/changes`, { from, to });
  const changes = value.value;
  if (changes === undefined) return <ErrorText error={error.value} />;
  return (
    <>
      {changes.problems.length === 0 ? (
        <p class="faint">Consumers with either version can read records of both.</p>
      ) : (
        <ul class="problems">
          {changes.problems.map(({ reader, writer, path: field, message }, index) => (
            <li key={index}>
              Consumers with version {reader} cannot read all records of version {writer}:{' '}
              <Text value={field === '' ? message : `${field}: ${message}`} length={1000} />
            </li>
          ))}
        </ul>
      )}
      <pre class="panel diff" tabindex={0}>
        {changes.lines.map(({ kind, text }, index) => (
          <span key={index} class={kind}>
            <Text value={text.replace(/^/gm, `${signs[kind]} `)} length={Number.POSITIVE_INFINITY} hasLines />
          </span>
        ))}
      </pre>
    </>
  );
}
