import { beforeAll, describe, expect, it } from 'vitest';
import { commandsWithJson } from '../src/commands.ts';
import { exportsInSources } from '../src/exports.ts';
import { uncoveredCommands } from '../src/observed/commands.ts';
import { observeRegistry, registryRoutes, uncoveredRoutes } from '../src/observed/registry.ts';
import { readOffered } from '../src/offered.ts';
import { root } from '../src/root.ts';
import { settingsInSources } from '../src/settings.ts';
import { mergeSurfaces, missingFrom, type Surface, splitSurface } from '../src/surface.ts';
import { expectMissed, expectNothingGone, expectNothingNew, wholeList } from './expect-listed.ts';

// commands.long.test.ts runs the commands.
const { with: runs, without: listed } = splitSurface(wholeList, 'run');
let offered: Surface;

beforeAll(async () => {
  offered = mergeSurfaces(await readOffered(listed), await observeRegistry());
});

describe('what users can rely on', () => {
  it('is still offered', () => expectNothingGone(listed, offered));

  it('is on the list', () => expectNothingNew(listed, offered));

  it('has the same exports and settings in the sources as in the build', async () => {
    const inSources = mergeSurfaces(await settingsInSources(root), exportsInSources(root, ['@streambus']));
    const built = new Map([...offered].filter(([thing]) => /^(export|command|config|topic-config) /.test(thing)));
    expect([missingFrom(inSources, built), missingFrom(built, inSources)]).toEqual([[], []]);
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
    'warning SB_UNKNOWN_OPTION',
    'console DELETE /topics/*',
    'console GET /topics result.topics[].name:string',
    'registry GET /subjects',
    'registry GET /subjects/orders/versions/latest $.references[].subject:string',
    'registry GET /schemas/ids/99 error_code=40403',
  ])('is missed when it is gone: %s', (promise) => expectMissed(listed, offered, promise));
});

describe('the list covers', () => {
  it('every route of the registry: add a request to src/observed/registry.ts, and run npm run surface', () => {
    const planted = 'GET /subjects/:subject/planted';
    expect(uncoveredRoutes([...registryRoutes(), planted], listed)).toEqual([planted]);
  });

  it('every command with --json: add a step to src/observed/command-steps.ts, and run npm run surface', () => {
    const commands = commandsWithJson(offered);
    expect(commands).toContain('topics list');
    expect(uncoveredCommands([...commands, 'topics planted'], runs)).toEqual(['topics planted']);
  });
});
