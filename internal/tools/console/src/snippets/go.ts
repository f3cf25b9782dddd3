import { lines, type SaslMechanism, type Snippet, type SnippetTarget } from './target.ts';

const scramMethods: Readonly<Partial<Record<SaslMechanism, string>>> = {
  'SCRAM-SHA-512': 'AsSha512Mechanism',
  'SCRAM-SHA-256': 'AsSha256Mechanism',
};

function importsOf({ hasTls, login }: SnippetTarget): readonly string[] {
  const mechanism = login?.mechanism === 'PLAIN' ? 'plain' : 'scram';
  return [
    '\t"context"',
    ...(hasTls ? ['\t"crypto/tls"', '\t"crypto/x509"'] : []),
    ...['\t"fmt"', '\t"log"'],
    ...(hasTls || login !== undefined ? ['\t"os"'] : []),
    ...['', '\t"github.com/twmb/franz-go/pkg/kgo"'],
    ...(login === undefined ? [] : [`\t"github.com/twmb/franz-go/pkg/sasl/${mechanism}"`]),
  ];
}

function tlsOf({ hasCertificate }: SnippetTarget): readonly string[] {
  const check = ['\tif err != nil {', '\t\tlog.Fatal(err)', '\t}'];
  return [
    ...['\tauthority, err := os.ReadFile("authority.pem")', ...check],
    ...['\ttrusted := x509.NewCertPool()', '\ttrusted.AppendCertsFromPEM(authority)'],
    ...(hasCertificate ? ['\tcertificate, err := tls.LoadX509KeyPair("client.pem", "client.pem")', ...check] : []),
  ];
}

function loginOf({ login }: SnippetTarget): string | undefined {
  if (login === undefined) return undefined;
  const method = scramMethods[login.mechanism];
  const auth = `Auth{User: ${JSON.stringify(login.user)}, Pass: os.Getenv("KAFKA_PASSWORD")}`;
  return `\t\tkgo.SASL(${method === undefined ? `plain.${auth}.AsMechanism()` : `scram.${auth}.${method}()`}),`;
}

export const franzGo: Snippet = {
  client: 'Go (franz-go)',
  install: 'go get github.com/twmb/franz-go/pkg/kgo',
  file: 'orders.go',
  code: (target) => {
    const topic = JSON.stringify(target.topic);
    const certificates = target.hasCertificate ? ', Certificates: []tls.Certificate{certificate}' : '';
    return lines(
      'package main',
      '',
      'import (',
      importsOf(target),
      ')',
      '',
      'func main() {',
      target.hasTls ? tlsOf(target) : undefined,
      '\tclient, err := kgo.NewClient(',
      `\t\tkgo.SeedBrokers(${JSON.stringify(target.bootstrap)}),`,
      target.hasTls ? `\t\tkgo.DialTLSConfig(&tls.Config{RootCAs: trusted${certificates}}),` : undefined,
      loginOf(target),
      '\t\tkgo.AllowAutoTopicCreation(),',
      '\t\tkgo.ConsumerGroup("my-go-app"),',
      `\t\tkgo.ConsumeTopics(${topic}),`,
      '\t)',
      '\tif err != nil {',
      '\t\tlog.Fatal(err)',
      '\t}',
      '\tdefer client.Close()',
      `\trecord := &kgo.Record{Topic: ${topic}, Key: []byte("customer-7"), Value: []byte("two coffees")}`,
      '\tif err := client.ProduceSync(context.Background(), record).FirstErr(); err != nil {',
      '\t\tlog.Fatal(err)',
      '\t}',
      '\tfor {',
      '\t\tclient.PollFetches(context.Background()).EachRecord(func(record *kgo.Record) {',
      '\t\t\tfmt.Println(string(record.Value))',
      '\t\t})',
      '\t}',
      '}',
    );
  },
};
