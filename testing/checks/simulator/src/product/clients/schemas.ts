import { NetworkError } from '@streambus/runtime';
import { kafkaPort } from '../../cluster/broker-life.ts';
import { Violation } from '../../invariants/invariant.ts';
import type { Moment } from '../model/moment.ts';
import type { Site } from '../stage/site.ts';
import { type Program, requestTimeoutMs } from './program.ts';

const schemasStay = 'Schemas Keep Their Ids';

/** Registers schemas until faults have ended and one more is confirmed. */
export async function registerSchemas(program: Program): Promise<void> {
  for (let isDone = false; !isDone; await program.think(6)) {
    const { isHealed } = program.stage;
    isDone = (await registerSchema(program)) && isHealed;
  }
}

/** Registers a new schema in the cluster that the applications use. @returns whether that is confirmed */
export async function registerSchema(program: Program): Promise<boolean> {
  const { stage, ledger } = program;
  const site = ledger.home;
  const subject = `s${ledger.nextNumber()}`;
  const schema = JSON.stringify({ type: 'record', name: subject, fields: [] });
  const response = await request(program, site, `/subjects/${subject}/versions`, { schema });
  program.note(`registers ${subject} in cluster ${site.name}: ${JSON.stringify(response)}`);
  if (response?.id === undefined) return false;
  const { id } = response;
  // Records with the id of a lost schema can be in either cluster.
  const other = ledger.usedSchemaIds.get(id);
  if (other !== undefined)
    throw new Violation(schemasStay, `${subject} gets the id ${id} in cluster ${site.name}, which ${other} has`);
  if (site === ledger.home || ledger.of(ledger.home).length > 0) ledger.usedSchemaIds.set(id, subject);
  // A failback may have removed it meanwhile.
  ledger.schemas.set(subject, { id, stored: new Map(site === ledger.home ? [[site, ledger.now]] : []) });
  stage.count('schemas registered');
  return true;
}

/** Checks that a cluster has the schemas that its origin, or the cluster itself, had before some time. */
export async function checkSchemas(
  program: Program,
  site: Site,
  origin: Site,
  isDue: (stored: Moment) => boolean,
): Promise<void> {
  for (const [subject, { id, stored }] of [...program.ledger.schemas]) {
    for (let since = stored.get(origin); since !== undefined && isDue(since); since = stored.get(origin)) {
      const response = await request(program, site, `/subjects/${subject}/versions/1`);
      program.note(`looks up ${subject} in cluster ${site.name}: ${JSON.stringify(response)}`);
      if (response?.id === id) break;
      if (response?.status === 200 || response?.status === 404) {
        throw new Violation(
          schemasStay,
          `${subject} had the id ${id}; cluster ${site.name}: ${JSON.stringify(response)}`,
        );
      }
      await program.sleep(1000);
    }
  }
}

/** One HTTP request to any broker. @returns undefined without a response */
async function request(
  program: Program,
  site: Site,
  path: string,
  body?: object,
): Promise<{ readonly status: number; readonly id: number | undefined } | undefined> {
  const host = program.anyOf(site.members)?.machine.host ?? '';
  const content = body === undefined ? '' : JSON.stringify(body);
  const head = `${body === undefined ? 'GET' : 'POST'} ${path} HTTP/1.1\r\nHost: ${host}\r\nConnection: close\r\n`;
  const text = `${head}Content-Type: application/json\r\nContent-Length: ${content.length}\r\n\r\n${content}`;
  try {
    const connection = await program.network.connect({ host, port: kafkaPort }, { timeoutMs: 2000 });
    let received = '';
    const timer = program.process.clock.setTimer(requestTimeoutMs, () => connection.destroy());
    await new Promise<void>((resolve) => {
      const onData = (chunk: Uint8Array): void => {
        received += Buffer.from(chunk).toString();
      };
      connection.start({ onData, onDrain: () => {}, onEnd: () => connection.destroy(), onClose: () => resolve() });
      connection.write([Buffer.from(text)]);
    });
    timer.cancel();
    if (!received.includes('}')) return undefined;
    const id = /"id":(\d+)/.exec(received)?.[1];
    return { status: Number(received.slice(9, 12)), id: id === undefined ? undefined : Number(id) };
  } catch (thrown) {
    if (thrown instanceof NetworkError) return undefined;
    throw thrown;
  }
}
