import { countJobs, type JobStatus, listJobs } from '@streambus/client';
import type { Application } from './application.ts';
import { namesOf } from './history.ts';
import { type Job, states } from './model.ts';
import { pick } from './plan.ts';

const shown = (job: JobStatus<string> | undefined) =>
  job && [job.data, job.cancelledAt === undefined ? job.state : 'cancelled', job.result];
const expected = (job: Job | undefined) =>
  job && [job.plan.name, job.state, job.state === 'completed' ? job.plan.name : undefined];

/** Compares what a client that has added nothing reads with the model. */
export async function checkReads(application: Application): Promise<void> {
  const { reader, model, history, planner } = application;
  for (const id of planner.ids) history.compare(`get(${id})`, shown(await reader.get(id)), expected(model.get(id)));
  const counts = await reader.counts();
  // `counts` has no state for a cancelled job, which is active there until its handler ends.
  history.compare('counts().active', counts.active, application.workers.handlers.size);
  for (const state of ['waiting', 'delayed', 'failed'] as const)
    history.compare(`counts().${state}`, counts[state], model.select(state).length);
  const superseded: string[] = [];
  for await (const { data, isSuperseded } of reader.failed()) if (isSuperseded) superseded.push(data);
  history.compare(
    'the superseded jobs of failed()',
    superseded.sort(),
    namesOf(model.select('failed').filter(({ isSuperseded }) => isSuperseded)).sort(),
  );
  if (planner.usesJobControl) await checkSelections(application);
}

async function checkSelections({ reader, model, history, planner, random }: Application): Promise<void> {
  const key = pick(random, [undefined, ...planner.keys]);
  const state = pick(random, [undefined, pick(random, states)]);
  const counts = Object.fromEntries(states.map((each) => [each, model.select(each, key).length]));
  const ofKey = key === undefined ? {} : { key };
  history.compare(`countJobs(${key})`, { ...(await countJobs(reader, ofKey)) }, counts);

  const call = `listJobs(${state}, ${key})`;
  const wanted = model.select(state, key).reverse();
  const listed: JobStatus<string>[] = [];
  let cursor: string | undefined;
  do {
    const page = await listJobs(reader, { ...ofKey, state, cursor, limit: pick(random, [2, 20]) });
    history.compare(`the total of ${call}`, page.total, wanted.length);
    listed.push(...page.jobs);
    cursor = page.cursor;
  } while (cursor !== undefined && listed.length <= wanted.length);
  // Concurrent adds are stored in order only within a key.
  const inOrder = (jobs: unknown[]): unknown[] => (key === undefined ? jobs.sort() : jobs);
  history.compare(call, inOrder(listed.map(shown)), inOrder(wanted.map(expected)));

  const { id, addId, name = '' } = pick(random, [undefined, ...model.jobs])?.plan ?? {};
  if (id === undefined || addId === undefined || model.jobsOf(name).length > 1) return;
  const job = model.select().findLast(({ plan }) => plan.name === name);
  history.compare(`get(${id}) with the addId of ${name}`, shown(await reader.get(id, { addId })), expected(job));
}
