/**
 * Forwards a console user's request to another broker, which handles it with the permissions of that user. `request`
 * and `response` are whole Kafka protocol frames without the length prefix.
 */
export const answerClient = {
  key: 1012,
  name: 'AnswerClient',
  versions: '0',
  flexible: 'none',
  request: {
    /** `ADDRESS PRINCIPAL`, such as `10.0.0.7 User:alice`. */
    client: { type: 'string', versions: '0+' },
    request: { type: 'bytes', versions: '0+' },
  },
  response: {
    /** Null: the broker has closed the connection instead. */
    response: { type: 'bytes', versions: '0+', nullable: '0+' },
  },
} as const;
