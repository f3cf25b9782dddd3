/** Reports when the certificates of the receiving broker expire. */
export const describeCertificates = {
  key: 1072,
  name: 'DescribeCertificates',
  versions: '0',
  flexible: 'none',
  request: {},
  response: {
    errorCode: { type: 'int16', versions: '0+' },
    /** For each listener with TLS, its certificate, the CA that expires first, and recently expired CAs of clients. */
    certificates: {
      type: 'array',
      versions: '0+',
      items: {
        /** The name of a listener for clients, `peer` or `admin`. */
        listener: { type: 'string', versions: '0+' },
        isCa: { type: 'boolean', versions: '0+' },
        /** An expired CA that is only trusted for clients. */
        mayBeUnused: { type: 'boolean', versions: '0+' },
        subject: { type: 'string', versions: '0+' },
        /** Unix time in milliseconds. */
        validUntilMs: { type: 'int64', versions: '0+' },
        /** By the cluster's clock; negative after the expiry. */
        leftMs: { type: 'int64', versions: '0+' },
      },
    },
    /** The listeners that keep an earlier certificate, because their files have changed and cannot be used. */
    unusable: {
      type: 'array',
      versions: '0+',
      items: { listener: { type: 'string', versions: '0+' }, reason: { type: 'string', versions: '0+' } },
    },
  },
} as const;
