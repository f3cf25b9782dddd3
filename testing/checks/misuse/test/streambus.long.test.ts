import type { TestBroker } from 'streambus';
import { misuse, reasons } from '../src/misuse.ts';

const api = 'DescribeLogDirs';
const config = { numPartitions: 1, autoCreateTopicsEnable: true };
const once = { use: (_fault: unknown, _t: unknown, broker: TestBroker) => broker.clearFaults() };

await misuse('streambus', {
  // All settings are checked by one table, which the command shares.
  sampled: ['Partial'],
  examples: {
    startBroker: { args: () => [{ config }], isShared: true },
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
    startCluster: { args: () => [{ brokers: 1 }], isShared: true, isCostly: true },
    'startCluster().bootstrapOf': () => [1],
    'startCluster().peerAddressOf': () => [1],
    'startCluster().pidOf': () => [1],
    'startCluster().resume': () => [1],
    'startCluster().partition': () => [[1]],
  },
  documented: {
    'the error is "there is no broker", with the value and the ids': [
      'startCluster().*(id: *)',
      'startCluster().partition(groups[0]: *)',
    ],
    'means none in the protocol': ['*.send(records.headers.name: null)', '*.send(records.timestamp: -1)'],
  },
  exempt: {
    [reasons.errorClass]: 'BrokerError ConfigError',
    'the class of the client, whose cases cover it': 'ShareConsumer',
    'a valid call disables or starts a process, or needs a running client; the test kit has tests of their arguments': `
      startCluster().kill startCluster().stop startCluster().pause startCluster().restart startCluster().cut
      startCluster().isolate startCluster().moveLeader
      startBroker().expireSession startBroker().drain`,
  },
});
