import { join } from 'node:path';
import { type Disk, type Logger, type Network, replaceFile } from '@streambus/runtime';
import { createNodeNetwork } from '@streambus/runtime/node';
import { createCertificateAuthority } from '@streambus-testing/certificates';
import { misuse, reasons, type Trial } from '../src/misuse.ts';

const bytes = Buffer.from('bytes');
const loopback = { host: '127.0.0.1', port: 0 };
const { certificate, privateKey } = createCertificateAuthority({ name: 'test' }).issue({ names: ['localhost'] });
const credentials = { certificate, privateKey };

async function stored(t: Trial): Promise<unknown[]> {
  await replaceFile(t.disk, '/data/file', bytes);
  return [t.disk, '/data/file'];
}

async function realFile(t: Trial, disk: Disk): Promise<string> {
  const path = join(t.directory(), 'file');
  await disk.writeFile?.(path, bytes);
  return path;
}

async function listening(t: Trial) {
  const listener = await createNodeNetwork().listen(loopback, (connection) => connection.destroy());
  t.defer(() => listener.close());
  return listener.address;
}

await misuse('@streambus/runtime', {
  examples: {
    readWholeFile: stored,
    readFileIfPresent: stored,
    replaceFile: (t) => [t.disk, '/data/file', bytes],
    makeDurableDirectory: (t) => [t.disk, '/data/new'],
    createLimiter: () => [2],
    longPeriodClock: (t) => [t.clock],
    alignedDelayMs: (t) => [t.clock, 1000],
    mapLimited: (t) => [t.clock, [1, 2], 1, async () => {}],
    'node:createConsoleLogger': { args: () => [{ write() {} }], use: (logger: Logger) => logger.info({}, 'line') },
    'node:createNodeNetwork': {
      args: () => [{ resolve: async () => [loopback.host] }],
      async use(network: Network, t) {
        const { port } = await listening(t);
        (await network.connect({ host: 'localhost', port }, { timeoutMs: 60_000 })).destroy();
      },
    },
    'node:createNodeNetwork().listen': () => [loopback, () => {}],
    'node:createNodeNetwork().connect': {
      args: async (t) => [await listening(t), { timeoutMs: 60_000 }],
      close: (connection: { destroy(): void }) => connection.destroy(),
    },
    'node:createNodeDisk().open': (t) => [join(t.directory(), 'file'), 'write'],
    'node:createNodeDisk().writeFile': (t) => [join(t.directory(), 'file'), bytes],
    'node:createNodeDisk().rename': async (t, disk: Disk) => [await realFile(t, disk), join(t.directory(), 'other')],
    'node:createNodeDisk().remove': async (t, disk: Disk) => [await realFile(t, disk)],
    'node:createNodeDisk().list': (t) => [t.directory()],
    'node:createNodeDisk().stat': (t) => [t.directory()],
    'node:createNodeDisk().makeDirectory': (t) => [t.directory()],
    'node:createNodeDisk().open().read': () => [new Uint8Array(1), 0],
    'node:createNodeDisk().open().write': () => [[bytes], 0],
    'node:createNodeDisk().open().truncate': () => [0],
    'node:createNodeTlsServer': () => [
      { credentials, clientCertificates: 'none', protocols: ['TLSv1.3'], handshakeTimeoutMs: 1000, maxHandshakes: 1 },
    ],
    'node:createNodeTlsServer().renew': () => [credentials],
    'node:nodeRandom.below': () => [10],
    'testing:createManualClock': () => [],
    'testing:createSeededRandom': () => [1],
    'testing:createMemoryNetwork': (t) => [{ clock: t.clock }],
    'testing:createMemoryDisk': { args: () => [{}], use: (disk: Disk) => disk.makeDirectory('/data') },
  },
  documented: {
    'the handlers of a port must not throw, like the listeners of a socket; the example does not reach it': [
      '*(onConnection: throws)',
      '*(onConnection: rejects)',
    ],
  },
  exempt: {
    [reasons.errorClass]: 'StreamBusError DiskError NetworkError TlsError',
    [reasons.pure]: `assert assertNever assertSafeCount requireBytes checkArgument checkFields checkResult conforms reworded directoryOf showValue
      is.integer is.limit is.number is.oneOf is.arrayOf is.withMethods is.optional is.boolean.0 toError isDate isError isPromise isUint8Array manualPage fallbackTo fallbackTo()
      isRefused lowestRefusal isProgrammingError declareMetric advancedTimeMs expiryTimeMs inMemory isFileRange formatAddress isAbsolutePath parentDirectory randomUuid
      assertJsonValue backoffMs formatExactly mayBeRounded parseExactly rawJson countedPartitions nameSome partitionKey tableCrc32c uvarintBytes
      writeUvarint escapeCodeUnit getOrSet isJsonObject isObject joinBytes lowerBound crc32c:nativeCrc32c silentLogger sortedMapFloor sortedMapOf sortedMapRange emptySortedMap()`,
    [reasons.brokerPart]: `defineOptions omitNulls warnOnce upgradeNotice wantsUpgradeNotices callSafely callListener inputError onProgrammingError reportIfProgrammingError
      rethrowProgrammingError createCounter() createHistogram createMeters advancedClock CallTracker ReadOnlyFile openToVerify
      Backoff ByteRate Closers() Listeners() PacedCalls SerialQueue() StepQueue createConnectionPair observeConnection copyMemory
      returnMemory takeMemory withTurnTime createTurns mapInTurns nextTurn runInTurns defer() delay untilAborted onAbort withDeadline Semaphore createLimiter()
      node:withTrustAnchors node:fetchWithTrustAnchors
      node:secureClientConnection node:connectWithSocket node:listenForProcesses node:withHandedConnections
      node:createSignalSender node:receiveSignals node:nodeClock node:nodeRandom.bytes node:createNodeTls()
      node:createNodeTlsServer().secure node:createNodeDisk().openUncached node:createNodeDisk().readFolders
      node:createNodeDisk().writeInOrder node:createNodeDisk().isReadableByAll node:createNodeDisk().renameNew
      node:createNodeDisk().syncDirectory node:createNodeDisk().lock node:createNodeDisk().freeBytes
      node:createNodeDisk().totalBytes node:createNodeDisk().blockBytes node:createNodeDisk().removeEmptyDirectory
      node:createNodeDisk().inodes node:createNodeDisk().deviceId node:createNodeDisk().trackPreallocation
      node:collectGarbage node:limitHeapGrowth node:makeRoomForBuffer node:optimizeEarly node:withInitialV8Flags`,
    [reasons.testTool]: `testing:requireEqual testing:requireError testing:requireThat testing:ConnectionRecorder
      testing:forwardProgrammingErrors testing:createMemoryTls testing:startSlowLink testing:createManualClock()
      testing:createMemoryDisk().crash testing:createMemoryDisk().failNext testing:createMemoryDisk().setCapacity`,
  },
});
