import type { Overview, Problem } from '@streambus/console/schemas';
import { unreachable } from '../../api/request.ts';
import { useResource } from '../../api/resource.ts';
import { Badge } from '../../parts/badge.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { countOf } from '../../parts/format.ts';
import { Text } from '../../parts/text.tsx';
import { linkTo } from '../../shell/router.ts';
import { Charts } from './charts.tsx';
import { Tiles } from './tiles.tsx';

const refreshMs = 5000;
const heartbeatMs = 1000;

const icons: Readonly<Record<Overview['status'], string>> = {
  ok: 'M7 12.5l3.5 3.5L17 9',
  warning: 'M12 7v6M12 17v.01',
  critical: 'M8.5 8.5l7 7M15.5 8.5l-7 7',
  unknown: 'M9.3 9.5a2.7 2.7 0 1 1 4.2 2.3c-.9.6-1.5 1-1.5 1.9M12 17v.01',
};

/** The first page: is everything all right? */
export function OverviewView() {
  const checks = useResource<Overview>('/overview', {}, refreshMs);
  // The checks may wait long for other brokers, so only a request that needs none shows quickly that this one hangs.
  const heartbeat = useResource('/session', {}, heartbeatMs);
  const error = checks.error.value ?? heartbeat.error.value ?? (heartbeat.isLate.value ? unreachable() : undefined);
  // An earlier result says nothing about a broker that has stopped responding.
  const overview = error === undefined ? checks.value.value : undefined;
  return (
    <div class="overview">
      <h1 class="unseen">Overview</h1>
      <Health overview={overview} error={error} />
      {overview !== undefined && <Tiles overview={overview} />}
      <Charts />
    </div>
  );
}

function Health({ overview, error }: { readonly overview: Overview | undefined; readonly error: Error | undefined }) {
  const { status = 'unknown', problems = [], risks = [], unknown = [] } = overview ?? {};
  const waiting = error === undefined ? 'Checking …' : 'The state of the cluster is unknown';
  return (
    <section class={`health ${status}`} aria-label="Health">
      <div class="verdict">
        <svg viewBox="0 0 24 24" aria-hidden="true">
          <circle cx="12" cy="12" r="12" />
          <path d={icons[status]} />
        </svg>
        <div>
          <h2 aria-live="polite">{overview === undefined ? waiting : headlineOf(overview)}</h2>
          {overview !== undefined && <p>{explanationOf(overview)}</p>}
          <ErrorText error={error} />
        </div>
      </div>
      {problems.length + risks.length + unknown.length > 0 && (
        <ul class="findings">
          {[...problems, ...risks].map((problem, index) => (
            <ProblemItem key={index} problem={problem} />
          ))}
          {unknown.map(({ subject, reason }) => (
            <li key={subject}>
              <Badge>unknown</Badge>
              <p>
                <strong>
                  <Text value={subject} />.
                </strong>{' '}
                <span class="faint">
                  <Text value={reason} length={1000} />
                </span>
              </p>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

function headlineOf({ status, problems, risks }: Overview): string {
  if (status === 'ok') return risks.length === 0 ? 'Everything is all right' : 'Everything works, but is at risk';
  if (status === 'unknown') return 'Not everything could be checked';
  return `${countOf(problems.length, 'problem')} ${problems.length === 1 ? 'needs' : 'need'} attention`;
}

function explanationOf({ status, unknown }: Overview): string {
  if (status === 'ok') return 'All brokers respond, every partition has a leader, and all replicas are in sync.';
  if (status === 'unknown') return 'No problem was found in the other parts.';
  if (status === 'critical') return 'Clients are affected, or records are at risk.';
  return unknown.length === 0 ? 'All other checks passed.' : 'Some parts could not be checked.';
}

function ProblemItem({ problem: { severity, summary, remedy, command, section } }: { readonly problem: Problem }) {
  return (
    <li>
      <Badge tone={severity === 'critical' ? 'bad' : 'warn'}>{severity}</Badge>
      <div>
        <strong>
          <Text value={summary} length={1000} />
        </strong>
        <p class="faint">
          <Text value={remedy} length={1000} />
        </p>
        {command !== null && <code>{command}</code>}
      </div>
      {section !== null && <a href={linkTo([section])}>Open {section}</a>}
    </li>
  );
}
