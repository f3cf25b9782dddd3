import { X509Certificate } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { createCa, openCa } from '../src/index.ts';

const validity = { notBefore: new Date('2026-01-01T00:00:00Z'), notAfter: new Date('2055-01-01T00:00:00Z') };
const both = ['client', 'server'] as const;

describe('a certificate authority', () => {
  it('issues certificates for host names, addresses and URIs, with the subject as common name', () => {
    const ca = createCa({ name: 'Orders', validity });
    const names = ['broker-1.example', '10.0.0.1', '2001:db8::1', 'spiffe://orders/1'];
    const certificate = new X509Certificate(
      ca.issue({ subject: 'broker-1', names, roles: both, validity }).certificate,
    );
    expect(certificate.subject).toBe('CN=broker-1');
    expect(certificate.subjectAltName).toBe(
      'DNS:broker-1.example, IP Address:10.0.0.1, IP Address:2001:DB8:0:0:0:0:0:1, URI:spiffe://orders/1',
    );
    expect(certificate.checkHost('broker-1.example')).toBe('broker-1.example');
    expect(certificate.checkIP('10.0.0.1')).toBe('10.0.0.1');
    expect(certificate.validToDate).toEqual(validity.notAfter);
  });

  it('continues from its stored certificate and key', () => {
    const first = createCa({ name: 'Orders', validity });
    const opened = openCa({ certificate: first.certificate, privateKey: first.privateKey });
    const issued = opened.issue({ subject: 'alice', names: [], roles: ['client'], validity });
    const root = new X509Certificate(first.certificate);
    const certificate = new X509Certificate(issued.certificate);
    expect(certificate.checkIssued(root)).toBe(true);
    expect(certificate.verify(root.publicKey)).toBe(true);
    expect(issued.authorities).toBe(first.certificate);
  });

  it('refuses the key of another authority, and a certificate that may not issue', () => {
    const first = createCa({ name: 'Orders', validity });
    const { privateKey } = createCa({ name: 'Orders', validity });
    expect(() => openCa({ certificate: first.certificate, privateKey })).toThrow('does not match');
    const leaf = first.issue({ subject: 'alice', names: [], roles: ['client'], validity });
    expect(() => openCa(leaf)).toThrow('the certificate of CN=alice is not a CA certificate');
  });
});
