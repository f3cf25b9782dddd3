import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** The client of Apache Kafka itself; it compiles against versions 2.8 to 4.4. */
class Client {
  static final List<Integer> partitions = List.of(0, 1, 2);

  final String topic;
  final ConfigResource resource;
  final Admin admin;
  final KafkaProducer<String, String> producer;
  final KafkaConsumer<String, String> consumer;

  Client(String bootstrap, String topic) throws IOException {
    this.topic = topic;
    resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    Properties properties = new Properties();
    properties.put("bootstrap.servers", bootstrap);
    if (System.getenv("CLIENT_MECHANISM") != null) properties.putAll(login(System.getenv()));
    admin = Admin.create(properties);
    for (String side : List.of("key", "value")) {
      properties.put(side + ".serializer", "org.apache.kafka.common.serialization.StringSerializer");
      properties.put(side + ".deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
    }
    properties.put("enable.idempotence", "true");
    properties.put("acks", "all");
    properties.put("compression.type", "snappy");
    producer = new KafkaProducer<>(properties);
    properties.put("group.id", topic);
    properties.put("auto.offset.reset", "earliest");
    properties.put("enable.auto.commit", "false");
    consumer = new KafkaConsumer<>(properties);
  }

  /** How it logs in over TLS. */
  static Map<String, String> login(Map<String, String> environment) throws IOException {
    String mechanism = environment.get("CLIENT_MECHANISM");
    if (mechanism.equals("OAUTHBEARER")) return loginWithToken(environment);
    String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
    return Map.of(
        "security.protocol", "SASL_SSL",
        "ssl.truststore.type", "PEM",
        "ssl.truststore.location", environment.get("CLIENT_CA"),
        "sasl.mechanism", mechanism,
        "sasl.jaas.config",
            String.format(
                "org.apache.kafka.common.security.%s required username=\"%s\" password=\"%s\";",
                module, environment.get("CLIENT_USER"), environment.get("CLIENT_PASSWORD")));
  }

  /** The client reads its token from a file, whose address has to be allowed. */
  static Map<String, String> loginWithToken(Map<String, String> environment) throws IOException {
    Path file = Files.createTempFile("token", ".jwt");
    file.toFile().deleteOnExit();
    String url = Files.writeString(file, environment.get("CLIENT_PASSWORD")).toUri().toString();
    System.setProperty("org.apache.kafka.sasl.oauthbearer.allowed.urls", url);
    return Map.of(
        "security.protocol", "SASL_SSL",
        "ssl.truststore.type", "PEM",
        "ssl.truststore.location", environment.get("CLIENT_CA"),
        "sasl.mechanism", "OAUTHBEARER",
        "sasl.oauthbearer.token.endpoint.url", url,
        "sasl.login.callback.handler.class",
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler",
        "sasl.jaas.config",
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;");
  }

  public static void main(String[] arguments) throws Exception {
    Client client = new Client(arguments[0], arguments[1]);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      try {
        Collection<?> response = client.run(line.split(" "));
        System.out.println("= " + String.join(" ", response.stream().map(String::valueOf).toList()));
      } catch (Exception error) {
        System.out.println("! " + error.toString().replace('\n', ' '));
      }
    }
    System.exit(0);
  }

  Collection<?> run(String[] words) throws Exception {
    switch (words[0]) {
      case "create":
        NewTopic wanted = new NewTopic(topic, partitions.size(), (short) 3);
        admin.createTopics(List.of(wanted.configs(Map.of("retention.ms", words[1])))).all().get();
        return List.of();
      case "describe":
        TopicDescription found = description();
        ConfigEntry retention = admin.describeConfigs(List.of(resource)).all().get().get(resource).get("retention.ms");
        return List.of(found.partitions().size(), found.partitions().get(0).replicas().size(), retention.value());
      case "alter":
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry("retention.ms", words[1]), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
        return List.of();
      case "produce":
        produce(Integer.parseInt(words[1]), Integer.parseInt(words[2]));
        return List.of();
      case "consume":
        return consume(Integer.parseInt(words[1]));
      case "committed":
        var committed = admin.listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata().get();
        return partitions.stream().map(at -> committed.get(new TopicPartition(topic, at)).offset()).toList();
      case "search":
        return search(Long.parseLong(words[1]));
      case "delete":
        consumer.close();
        admin.deleteConsumerGroups(List.of(topic)).all().get();
        admin.deleteTopics(List.of(topic)).all().get();
        return List.of();
      case "topics":
        return admin.listTopics().names().get();
      default:
        throw new IllegalArgumentException(words[0]);
    }
  }

  /** The method has been renamed. */
  @SuppressWarnings("unchecked")
  TopicDescription description() throws Exception {
    DescribeTopicsResult result = admin.describeTopics(List.of(topic));
    for (String name : List.of("all", "allTopicNames")) {
      try {
        Object all = DescribeTopicsResult.class.getMethod(name).invoke(result);
        return ((KafkaFuture<Map<String, TopicDescription>>) all).get().get(topic);
      } catch (NoSuchMethodException missing) {
        continue;
      }
    }
    throw new IllegalStateException("this version describes topics in another way");
  }

  void produce(int first, int count) throws Exception {
    List<Future<?>> sent = new ArrayList<>();
    for (int value = first; value < first + count; value++) {
      for (int partition : partitions) {
        sent.add(producer.send(new ProducerRecord<>(topic, partition, null, String.valueOf(value))));
      }
    }
    for (Future<?> one : sent) one.get();
  }

  List<String> consume(int count) {
    // Not before the topic is there, as that would create it.
    if (consumer.subscription().isEmpty()) consumer.subscribe(List.of(topic));
    List<String> records = new ArrayList<>();
    while (records.size() < count) {
      for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
        records.add(record.partition() + ":" + record.offset() + ":" + record.value());
      }
    }
    consumer.commitSync();
    return records;
  }

  Collection<Long> search(long timeMs) throws Exception {
    Map<TopicPartition, OffsetSpec> asked = new TreeMap<>((one, other) -> one.partition() - other.partition());
    IntStream.range(0, partitions.size())
        .forEach(partition -> asked.put(new TopicPartition(topic, partition), OffsetSpec.forTimestamp(timeMs)));
    var found = admin.listOffsets(asked).all().get();
    return asked.keySet().stream().map(partition -> found.get(partition).offset()).toList();
  }
}
