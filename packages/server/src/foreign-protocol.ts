/** Recognizes other protocols by their first bytes, and says which configuration to change. */
const protocols: readonly { readonly starts: readonly string[]; readonly advice: string }[] = [
  {
    starts: ['\x16\x03'],
    advice:
      'the client uses TLS, which this listener does not support; set security.protocol=PLAINTEXT for the client (SASL_PLAINTEXT with authentication), or connect to a listener with TLS',
  },
  {
    starts: ['GET ', 'HEAD ', 'POST ', 'PUT ', 'DELETE ', 'OPTIONS ', 'CONNECT '],
    advice: 'the client uses HTTP; health and metrics are served on admin.listen',
  },
  {
    starts: ['SBTP'],
    advice:
      'the client is another broker; its peers or join must name the address of peer.listen of this broker, not of kafka.listen',
  },
];

const longestStart = 8;

/** Explains a connection that did not begin with a Kafka request; undefined for unknown bytes. */
export function explainForeignProtocol(firstBytes: Uint8Array): string | undefined {
  const text = Buffer.from(firstBytes.subarray(0, longestStart)).toString('latin1');
  return protocols.find(({ starts }) => starts.some((start) => text.startsWith(start)))?.advice;
}
