import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { listFile, readOffered } from '../src/offered.ts';
import { missingFrom, parseSurface, type Surface } from '../src/surface.ts';

const removal = `Users were promised this, and it is gone. Offer it again: what moved to another package is exported from its old place too, and a renamed option, key or metric keeps its old name beside the new one.
If it has to go, that is a decision: take it out of testing/checks/surface/surface.txt by hand, and tell users in a changeset what to use instead.
Gone:`;

const addition =
  'Something new is offered. If users may rely on it, `pnpm surface` adds it to testing/checks/surface/surface.txt. New:';

const listed = parseSurface(readFileSync(listFile, 'utf8'));
let offered: Surface;

beforeAll(async () => {
  offered = await readOffered(listed);
});

describe('what users can rely on', () => {
  it('is still offered', () => {
    const gone = missingFrom(listed, offered);
    expect(gone, `${removal}\n${gone.join('\n')}\n`).toEqual([]);
  });

  it('is on the list', () => {
    const added = missingFrom(offered, listed);
    expect(added, `${addition}\n${added.join('\n')}\n`).toEqual([]);
  });

  it.each([
    'export streambus value startBroker',
    'export streambus type StartBrokerOptions port',
    'export @streambus/raft-node class RaftNodeError',
    'export @streambus/log value logErrorCodes "LOG_FULL"',
    'command streambus topics create',
    'command streambus topics create --partitions',
    'command streambus topics create --replication-factor',
    'config log.segment.bytes',
    'topic-config retention.ms',
    'api Produce v3',
    'metric streambus_requests_total counter',
    'route /health/live',
  ])('is missed when it is gone: %s', (promise) => {
    const without = new Map(
      [...offered]
        .filter(([thing]) => thing !== promise)
        .map(([thing, parts]) => [thing, new Set([...parts].filter((part) => `${thing} ${part}` !== promise))]),
    );
    expect(missingFrom(offered, without)).toEqual([promise]);
  });
});
