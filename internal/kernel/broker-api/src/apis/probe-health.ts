const number = { type: 'float64', versions: '0+' } as const;

type Numbers<Name extends string> = { readonly [Key in Name]: typeof number };
type DelayName = 'sustainedMs' | 'frequentMs' | 'worstMs' | 'usualMs';

const disk: Numbers<DelayName> = { sustainedMs: number, frequentMs: number, worstMs: number, usualMs: number };
const link: Numbers<DelayName | 'peerId' | 'silentMs'> = { ...disk, peerId: number, silentMs: number };

/**
 * Measures the round trip to another broker, which responds with its `HealthReport`. Only brokers send this request,
 * to those that support metadata level 17.
 */
export const probeHealth = {
  key: 1048,
  name: 'ProbeHealth',
  versions: '0',
  flexible: 'none',
  request: {},
  response: {
    disk: { type: 'struct', versions: '0+', fields: disk as typeof disk },
    links: { type: 'array', versions: '0+', items: link as typeof link },
    allLinksMs: { type: 'float64', versions: '0+' },
    lateMs: { type: 'float64', versions: '0+' },
    writtenBytesPerSecond: { type: 'float64', versions: '0+' },
    servedBytesPerSecond: { type: 'float64', versions: '0+' },
  },
} as const;
