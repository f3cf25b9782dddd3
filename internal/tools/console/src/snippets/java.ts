import { lines, type Snippet, type SnippetTarget } from './target.ts';

const loginModules = {
  'SCRAM-SHA-512': 'scram.ScramLoginModule',
  'SCRAM-SHA-256': 'scram.ScramLoginModule',
  PLAIN: 'plain.PlainLoginModule',
} as const;

function settingsOf({ bootstrap, hasTls, hasCertificate, login }: SnippetTarget): readonly string[] {
  const put = (key: string, value: string): string => `    settings.put("${key}", ${JSON.stringify(value)});`;
  const settings = [put('bootstrap.servers', bootstrap)];
  const protocol = `${login === undefined ? '' : 'SASL_'}${hasTls ? 'SSL' : 'PLAINTEXT'}`;
  if (protocol !== 'PLAINTEXT') settings.push(put('security.protocol', protocol));
  if (hasTls) settings.push(put('ssl.truststore.type', 'PEM'), put('ssl.truststore.location', 'authority.pem'));
  if (hasTls && hasCertificate) {
    settings.push(put('ssl.keystore.type', 'PEM'), put('ssl.keystore.location', 'client.pem'));
  }
  if (login === undefined) return settings;
  // The value is quoted once for the login module, and again for Java.
  const name = JSON.stringify(login.user);
  const module = `org.apache.kafka.common.security.${loginModules[login.mechanism]} required username=${name} password="`;
  return [
    ...settings,
    put('sasl.mechanism', login.mechanism),
    '    settings.put(',
    '        "sasl.jaas.config",',
    `        ${JSON.stringify(module)}`,
    '            + System.getenv("KAFKA_PASSWORD")',
    '            + "\\";");',
  ];
}

export const java: Snippet = {
  client: 'Java',
  install: 'org.apache.kafka:kafka-clients',
  file: 'Orders.java',
  code: (target) => {
    const topic = JSON.stringify(target.topic);
    return lines(
      'import java.time.Duration;',
      'import java.util.HashMap;',
      'import java.util.List;',
      'import java.util.Map;',
      'import org.apache.kafka.clients.consumer.KafkaConsumer;',
      'import org.apache.kafka.clients.producer.KafkaProducer;',
      'import org.apache.kafka.clients.producer.ProducerRecord;',
      'import org.apache.kafka.common.serialization.StringDeserializer;',
      'import org.apache.kafka.common.serialization.StringSerializer;',
      '',
      'class Orders {',
      '  public static void main(String[] arguments) throws Exception {',
      '    Map<String, Object> settings = new HashMap<>();',
      settingsOf(target),
      '    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {',
      `      producer.send(new ProducerRecord<>(${topic}, "customer-7", "two coffees")).get();`,
      '    }',
      '    settings.put("group.id", "my-java-app");',
      '    settings.put("auto.offset.reset", "earliest");',
      '    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {',
      `      consumer.subscribe(List.of(${topic}));`,
      '      while (true) {',
      '        consumer.poll(Duration.ofSeconds(1)).forEach(each -> System.out.println(each.value()));',
      '      }',
      '    }',
      '  }',
      '}',
    );
  },
};
