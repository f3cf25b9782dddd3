import type { TestBroker } from 'streambus';
import { misuse, reasons } from '../src/misuse.ts';

const api = 'DescribeLogDirs';
const once = { use: (_fault: unknown, _t: unknown, broker: TestBroker) => broker.clearFaults() };

await misuse('streambus', {
  // The settings have checks of their own, which the command shares.
  opaque: ['Partial'],
  examples: {
    startBroker: { args: () => [], isShared: true },
    'startBroker().topic': { args: () => [], isShared: true, close() {} },
    'startBroker().topic().send': () => [{ key: 'key', value: 'value', headers: { name: 'value' } }],
    'startBroker().topic().records': () => [],
    'startBroker().topic().lag': () => ['group'],
    'startBroker().failRequests': { args: () => [api, 'UNKNOWN_SERVER_ERROR'], ...once },
    'startBroker().delayResponses': { args: () => [api, 1], ...once },
    'startBroker().loseResponses': { args: () => [api], ...once },
    'startBroker().delayAnswers': { args: () => [api, 1], ...once },
    'startBroker().loseAnswers': { args: () => [api], ...once },
    'startBroker().applyRetention': () => [0],
    'startBroker().advanceTime': () => [1, {}],
  },
  documented: {
    'means none in the protocol': ['*.send(records.headers.name: null)', '*.send(records.timestamp: -1)'],
  },
  exempt: {
    [reasons.errorClass]: 'BrokerError ConfigError',
    'the class of the client, whose cases cover it': 'ShareConsumer',
    'each valid call starts processes, or needs a running client; the test kit has tests of their options': `startCluster
      startBroker().expireSession startBroker().drain`,
  },
});
