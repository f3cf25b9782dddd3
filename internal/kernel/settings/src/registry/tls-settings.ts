/**
 * The settings of TLS, with Kafka's names where it has them. Each listener can have values of its own:
 * `listener.name.outside.ssl.keystore.location`.
 */
export const tlsSettings = {
  'peer.tls': {
    section: 'TLS',
    type: 'choice',
    values: ['none', 'preferred', 'required'],
    default: 'none',
    documentation:
      'Whether brokers connect to each other with TLS, and authenticate with the certificate in ssl.keystore.location. "preferred" also accepts brokers without TLS, while a running cluster changes to it.',
  },
  'admin.tls': {
    section: 'TLS',
    type: 'boolean',
    default: 'false',
    documentation:
      'Whether the admin listener uses HTTPS, with the certificate in ssl.keystore.location, and asks for a user and password. Health checks need no authentication.',
  },
  'ssl.keystore.location': {
    section: 'TLS',
    type: 'text',
    format: 'file',
    none: { word: 'none', meaning: 'ssl.keystore.key and ssl.keystore.certificate.chain, if a listener has TLS' },
    default: 'none',
    isForListeners: true,
    documentation:
      'The file with the private key of this broker and its certificate: a PEM file with both, or a PKCS#12 file. A new file is used within seconds, without a restart.',
  },
  'ssl.keystore.type': {
    section: 'TLS',
    type: 'choice',
    values: ['PEM', 'PKCS12', 'JKS'],
    none: { word: 'auto', meaning: 'recognized by the content' },
    default: 'auto',
    kafkaDefault: 'JKS',
    isForListeners: true,
    documentation: 'The format that ssl.keystore.location must have. JKS stands for PKCS12, which Java writes.',
  },
  'ssl.keystore.password': {
    section: 'TLS',
    type: 'secret',
    none: { word: 'none', meaning: 'the file has no password' },
    default: 'none',
    isForListeners: true,
    documentation: 'The password of ssl.keystore.location.',
  },
  'ssl.key.password': {
    section: 'TLS',
    type: 'secret',
    none: { word: 'none', meaning: 'ssl.keystore.password' },
    default: 'none',
    isForListeners: true,
    documentation: 'The password of the private key.',
  },
  'ssl.keystore.key': {
    section: 'TLS',
    type: 'secret',
    none: { word: 'none', meaning: 'ssl.keystore.location' },
    default: 'none',
    isForListeners: true,
    documentation: 'The private key in PEM form, in place of a file.',
  },
  'ssl.keystore.certificate.chain': {
    section: 'TLS',
    type: 'text',
    format: 'pem',
    none: { word: 'none', meaning: 'ssl.keystore.location' },
    default: 'none',
    isForListeners: true,
    documentation: 'The certificate for ssl.keystore.key in PEM form, with those of intermediate CAs.',
  },
  'ssl.truststore.location': {
    section: 'TLS',
    type: 'text',
    format: 'file',
    none: { word: 'none', meaning: 'ssl.truststore.certificates' },
    default: 'none',
    isForListeners: true,
    documentation:
      'The file with the certificate authorities (CAs) that issue client certificates: a PEM or PKCS#12 file. Required if clients present certificates.',
  },
  'ssl.truststore.type': {
    section: 'TLS',
    type: 'choice',
    values: ['PEM', 'PKCS12', 'JKS'],
    none: { word: 'auto', meaning: 'recognized by the content' },
    default: 'auto',
    kafkaDefault: 'JKS',
    isForListeners: true,
    documentation: 'The format that ssl.truststore.location must have.',
  },
  'ssl.truststore.password': {
    section: 'TLS',
    type: 'secret',
    none: { word: 'none', meaning: 'the file has no password' },
    default: 'none',
    isForListeners: true,
    documentation: 'The password of ssl.truststore.location.',
  },
  'ssl.truststore.certificates': {
    section: 'TLS',
    type: 'text',
    format: 'pem',
    none: { word: 'none', meaning: 'ssl.truststore.location' },
    default: 'none',
    isForListeners: true,
    documentation: 'The CA certificates in PEM form, in place of a file.',
  },
  'ssl.client.auth': {
    section: 'TLS',
    type: 'choice',
    values: ['none', 'requested', 'required'],
    default: 'none',
    isForListeners: true,
    documentation:
      'Whether clients present a certificate, whose subject is the principal for ACLs. With "requested", clients without one are anonymous.',
  },
  'ssl.principal.mapping.rules': {
    section: 'TLS',
    type: 'text',
    format: 'mappingRules',
    default: 'DEFAULT',
    isForListeners: true,
    documentation:
      'How the subject of a client certificate becomes the name of a user. The first rule that matches the whole subject applies; DEFAULT takes the subject itself.',
  },
  'ssl.enabled.protocols': {
    section: 'TLS',
    type: 'choices',
    values: ['TLSv1.2', 'TLSv1.3'],
    default: 'TLSv1.2,TLSv1.3',
    isForListeners: true,
    documentation: 'The TLS versions that clients can use.',
  },
} as const;
