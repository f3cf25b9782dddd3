/**
 * Forwards a schema registry request to the leader of the topic `_schemas`, which handles it with the permissions of
 * the client.
 */
export const answerRegistry = {
  key: 1019,
  name: 'AnswerRegistry',
  versions: '0',
  flexible: 'none',
  request: {
    /** `ADDRESS PRINCIPAL`, such as `10.0.0.7 User:alice`. */
    client: { type: 'string', versions: '0+' },
    /** The HTTP request as JSON: method, path, query, headers, body. */
    request: { type: 'bytes', versions: '0+' },
  },
  response: {
    /** The HTTP response as JSON: status, headers, body. Null: the broker does not lead the topic, and has done nothing. */
    response: { type: 'bytes', versions: '0+', nullable: '0+' },
  },
} as const;
