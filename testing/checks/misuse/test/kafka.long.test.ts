import { apis, encodeRecordBatch, encodeResponse, type ProtocolClient } from '@streambus/kafka';
import { createConnectionPair } from '@streambus/runtime';
import { misuse, reasons } from '../src/misuse.ts';

const address = { host: 'memory', port: 1 };
const record = { key: 'key', value: 'value', headers: [{ key: 'name', value: 'value' }] };
const response = (id: number) => encodeResponse(apis.listGroups, 0, id, { errorCode: 0, groups: [] });

/** Its peer responds to each request, and also to one that was never sent. */
function connection() {
  const { client, server } = createConnectionPair(address, address);
  const onData = (chunk: Uint8Array) => server.write([...response(-7), ...response(Buffer.from(chunk).readInt32BE(8))]);
  server.start({ onData, onClose() {} });
  return client;
}

await misuse('@streambus/kafka', {
  opaque: ['Api', 'CompressionCodec'],
  examples: {
    createProtocolClient: {
      args: (t) => [connection(), { clock: t.clock, onUnexpected() {} }],
      use: (client: ProtocolClient) => client.call(apis.listGroups, 0, {}),
    },
    createFrameCutter: () => [],
    'createFrameCutter().push': () => [Buffer.concat(response(1))],
    encodeRecordBatch: () => [[record]],
    createRecordBatchBuilder: () => [],
    'createRecordBatchBuilder().add': () => [record],
    'createRecordBatchBuilder().finish': (_t, builder: { add(record: object): void }) => {
      builder.add(record);
      return [];
    },
    readBatches: { args: () => [encodeRecordBatch([record])], complete: (batches: AsyncGenerator) => batches.next() },
    partitionOfKey: () => [Buffer.from('key'), 3],
    'createCompression().load': () => ['gzip'],
    createRecordProcessor: () => [],
    createThreadedRecordProcessor: (t) => [{ clock: t.clock }],
  },
  documented: {
    '-1 means none in the protocol': ['*(*imestamp: -1)', '*(options.p*: -1)', '*(options.baseSequence: -1)'],
    'null and undefined both mean none in a record': ['*.timestamp: null)', '*.headers[0].value: undefined)'],
    'no further record fits': ['*(maxBytes: -1)'],
    'callbacks of the client, which the example does not reach': [
      '*(options.throttledUntilMs: throws)',
      '*(options.throttledUntilMs: re*)',
      '*(options.mayArriveSlowly: throws)',
      '*(options.mayArriveSlowly: re*)',
    ],
  },
  exempt: {
    [reasons.errorClass]: 'KafkaError',
    [reasons.pure]: `encodeRequest encodeResponse encodeMessage decodeRequest decodeResponse decodeMessage decodeRequestHeader
      decodeResponseHeader requestHeaderVersion responseHeaderVersion readCommonRequestHeader readCorrelationId
      rewriteRequestHeader rewriteResponseHeader encodeUnsupportedApiVersions decodeRequestInSteps encodeResponseInSteps
      encodeSendableResponse encodeSendableResponseInSteps isClientSoftwareText defaultOf errorByCode errorCode errorName
      findDelayMistake readDueTime readNumberHeader
      errorNameOf jobRef parseJobRef isInternalTopic apiByKey apiVersionsRows isServed versionsOf batchBaseOffset batchBaseSequence
      batchBaseTimestamp batchBytes batchCompression batchCrc batchDeleteHorizon batchesIn batchIsControl batchIsGap
      batchIsTransactional batchLastOffset batchLastOffsetDelta batchMagic batchMaxTimestamp batchPartitionLeaderEpoch
      batchProducerEpoch batchProducerId batchRecordCount batchTimestampType computeBatchCrc endOffsetOfBatches nextBatch crc32c
      isBytes murmur2 createRecordCursor decodeRecords headersOf recordSection decodeTransactionMarker encodeTransactionMarker
      validateBatch checkRecords inspectRecords findTimestamp committedBatchOf emptyBatchOf encodeEmptyBatch retainRecords
      retainRecordsInSteps maxUnpackedBytes skipSchemaIdsRecord createCompression().load()`,
    [reasons.brokerPart]: `stampBatch stampProducer stampAppendTime stampMaxTimestamp CommittedFilter TransactionTracker HeaderReader
      createCompression().loaded createRecordProcessor() createProtocolClient()`,
  },
});
