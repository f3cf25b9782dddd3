import { describe, expect, it } from 'vitest';
import { decodeJoinRequest } from './join-protocol.ts';

const request = {
  type: 'join',
  clusterId: 'c',
  nodeId: 4,
  incarnations: ['i'],
  endpoints: [{ listener: 'kafka', host: 'one.example', port: 9092 }],
};
const decode = (message: unknown) => decodeJoinRequest(new TextEncoder().encode(JSON.stringify(message)));

describe('requests to join', () => {
  it.each([
    request,
    { ...request, machine: 1, supportedFeatures: [{ name: 'metadata', minLevel: 1, maxLevel: 9 }], ofLaterVersions: 1 },
    { type: 'members', nodeId: 4 },
  ])('are read: %j', (message) => {
    expect(decode(message)).toEqual(message);
  });

  it.each([
    [null, 'request.type'],
    [{ ...request, type: 'toString' }, 'request.type'],
    [{ ...request, nodeId: 0 }, 'request.nodeId'],
    [{ ...request, nodeId: 1.5 }, 'request.nodeId'],
    [{ ...request, incarnations: [] }, 'request.incarnations'],
    [{ ...request, endpoints: [{ listener: 'kafka', host: 7, port: 9092 }] }, 'request.endpoints[0].host'],
    [{ ...request, machine: null }, 'request.machine'],
    [{ type: 'members', nodeId: 4, incarnations: 'i' }, 'request.incarnations'],
  ])('are refused with the name of the wrong field: %j', (message, field) => {
    expect(() => decode(message)).toThrow(`wrong ${field}`);
  });
});
