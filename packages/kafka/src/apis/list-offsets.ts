import type { RequestInputOf, RequestOf, ResponseInputOf, ResponseOf } from '../schema/infer.ts';

/** Returns the offset for a timestamp, or the first or last offset of a partition. */
export const listOffsets = {
  key: 2,
  name: 'ListOffsets',
  versions: '0-11',
  flexible: '6+',
  request: {
    replicaId: { type: 'int32', versions: '0+' },
    isolationLevel: { type: 'int8', versions: '2+' },
    topics: {
      type: 'array',
      versions: '0+',
      items: {
        name: { type: 'string', versions: '0+' },
        partitions: {
          type: 'array',
          versions: '0+',
          items: {
            partitionIndex: { type: 'int32', versions: '0+' },
            currentLeaderEpoch: { type: 'int32', versions: '4+', default: -1 },
            timestamp: { type: 'int64', versions: '0+' },
            maxNumOffsets: { type: 'int32', versions: '0', default: 1 },
          },
        },
      },
    },
    timeoutMs: { type: 'int32', versions: '10+' },
    /** A StreamBus extension: the broker first asks its controller whether it still leads. See `isUnconfirmed`. */
    wantsConfirmation: { type: 'boolean', versions: '6+', tag: 10_000, tagged: '6+', default: false, optional: true },
  },
  response: {
    throttleTimeMs: { type: 'int32', versions: '2+' },
    topics: {
      type: 'array',
      versions: '0+',
      items: {
        name: { type: 'string', versions: '0+' },
        partitions: {
          type: 'array',
          versions: '0+',
          items: {
            partitionIndex: { type: 'int32', versions: '0+' },
            errorCode: { type: 'int16', versions: '0+' },
            oldStyleOffsets: { type: 'array', versions: '0', items: 'int64' },
            timestamp: { type: 'int64', versions: '1+', default: -1 },
            offset: { type: 'int64', versions: '1+', default: -1 },
            leaderEpoch: { type: 'int32', versions: '4+', default: -1 },
          },
        },
      },
    },
    /** A StreamBus extension: the broker has lost its controller. The partitions may have later offsets. */
    isUnconfirmed: { type: 'boolean', versions: '6+', tag: 10_000, tagged: '6+', default: false, optional: true },
  },
} as const;

/** A decoded ListOffsets request. All fields are present. */
export interface ListOffsetsRequest extends RequestOf<typeof listOffsets> {}
/** A ListOffsets request to encode. */
export interface ListOffsetsRequestInput extends RequestInputOf<typeof listOffsets> {}
/** A decoded ListOffsets response. All fields are present. */
export interface ListOffsetsResponse extends ResponseOf<typeof listOffsets> {}
/** A ListOffsets response to encode. */
export interface ListOffsetsResponseInput extends ResponseInputOf<typeof listOffsets> {}
