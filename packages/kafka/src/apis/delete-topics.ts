import type { RequestInputOf, RequestOf, ResponseInputOf, ResponseOf } from '../schema/infer.ts';

/** Deletes topics, by name or by id. */
export const deleteTopics = {
  key: 20,
  name: 'DeleteTopics',
  versions: '0-6',
  flexible: '4+',
  request: {
    topics: {
      type: 'array',
      versions: '6+',
      items: {
        name: { type: 'string', versions: '6+', nullable: '6+', default: null },
        topicId: { type: 'uuid', versions: '6+' },
      },
    },
    topicNames: { type: 'array', versions: '0-5', items: 'string' },
    timeoutMs: { type: 'int32', versions: '0+' },
    /** A StreamBus extension: asks for `backup` in the response. */
    includeBackup: { type: 'boolean', versions: '4+', tag: 10_000, tagged: '4+', default: false, optional: true },
  },
  response: {
    throttleTimeMs: { type: 'int32', versions: '1+' },
    responses: {
      type: 'array',
      versions: '0+',
      items: {
        name: { type: 'string', versions: '0+', nullable: '6+' },
        topicId: { type: 'uuid', versions: '6+' },
        errorCode: { type: 'int16', versions: '0+' },
        errorMessage: { type: 'string', versions: '5+', nullable: '5+', default: null },
      },
    },
    /**
     * A StreamBus extension: `saved` if the deleted topics were uploaded to the backup, `unsaved` if that was not
     * confirmed in time, and `none` without a backup. Empty from other brokers.
     */
    backup: { type: 'string', versions: '4+', tag: 10_000, tagged: '4+', default: '', optional: true },
  },
} as const;

/** A decoded DeleteTopics request. All fields are present. */
export interface DeleteTopicsRequest extends RequestOf<typeof deleteTopics> {}
/** A DeleteTopics request to encode. */
export interface DeleteTopicsRequestInput extends RequestInputOf<typeof deleteTopics> {}
/** A decoded DeleteTopics response. All fields are present. */
export interface DeleteTopicsResponse extends ResponseOf<typeof deleteTopics> {}
/** A DeleteTopics response to encode. */
export interface DeleteTopicsResponseInput extends ResponseInputOf<typeof deleteTopics> {}
