import { type RaftNode, RaftNodeError } from '@streambus/raft-node';
import type { FastifyInstance } from 'fastify';
import { fromBytes, type KeyValueMachine, type PutResult, toBytes } from './key-value-machine.ts';

type Put = { Params: { key: string }; Body: string };
type Get = { Params: { key: string }; Querystring: { stale?: string } };
type Member = { Params: { id: string }; Body: string };

const deadline = (): AbortSignal => AbortSignal.timeout(5000);

/** Keys and values over HTTP. A value's version is its ETag; `If-Match` makes a write conditional on it. */
export function addRoutes(http: FastifyInstance, node: RaftNode, machine: KeyValueMachine): void {
  http.removeAllContentTypeParsers();
  http.addContentTypeParser('*', { parseAs: 'string' }, async (_: unknown, body: string) => body);
  http.setErrorHandler((error, _, reply) => {
    if (!(error instanceof RaftNodeError)) return reply.send(error);
    // `unknown`: it may yet be written. `rejected`: it never will be.
    return reply.code(503).send({ code: error.code, outcome: error.outcome, message: error.message });
  });

  http.put<Put>('/keys/:key', async ({ params, body = '', headers }, reply) => {
    const ifMatch = headers['if-match']?.replaceAll('"', '');
    const put = { key: params.key, value: body, ...(ifMatch === undefined ? {} : { ifVersion: Number(ifMatch) }) };
    const { written, version } = fromBytes<PutResult>(await node.proposeOnce(toBytes(put), { signal: deadline() }));
    return reply
      .code(written ? 204 : 412)
      .header('etag', `"${version}"`)
      .send();
  });

  http.get<Get>('/keys/:key', async ({ params, query }, reply) => {
    // After the barrier, this replica has every write that any node acknowledged before this request.
    if (query.stale === undefined) await node.readBarrier({ signal: deadline() });
    const found = machine.get(params.key);
    if (found === undefined) return reply.code(404).send();
    return reply.header('etag', `"${found.version}"`).send(found.value);
  });

  http.put<Member>('/members/:id', ({ params, body }) => {
    return node.changeMembership([{ type: 'addLearner', id: Number(params.id), address: body }]);
  });
  http.delete<Member>('/members/:id', ({ params }) => {
    return node.changeMembership([{ type: 'remove', id: Number(params.id) }]);
  });

  http.get('/status', () => {
    const { nodeId, role, term, leader, applied, members } = node.status();
    return { nodeId, role, term, leader, applied, members };
  });
}
