import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * A worker of a share group, until it is killed. It prints a line for each record that it has accepted. The line of a record
 * whose commit failed ends with "unconfirmed": the broker may have stored the commit and been killed before it responded.
 * Every seventh record is given back once.
 */
class ShareWorker {
  public static void main(String[] arguments) throws Exception {
    String topic = arguments[1];
    beginWithOldest(arguments[0], topic);
    Map<String, Object> properties =
        Map.of("bootstrap.servers", arguments[0], "group.id", topic, "share.acknowledgement.mode", "explicit");
    try (KafkaShareConsumer<String, String> consumer =
        new KafkaShareConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(topic));
      while (true) {
        List<ConsumerRecord<String, String>> accepted = new ArrayList<>();
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(500))) {
          if (Integer.parseInt(record.value()) % 7 == 0 && record.deliveryCount().get() == 1) {
            consumer.acknowledge(record, AcknowledgeType.RELEASE);
          } else {
            consumer.acknowledge(record, AcknowledgeType.ACCEPT);
            accepted.add(record);
          }
        }
        Set<Integer> failed = new HashSet<>();
        consumer
            .commitSync()
            .forEach((TopicIdPartition partition, Optional<?> error) -> {
              if (error.isPresent()) failed.add(partition.partition());
            });
        for (ConsumerRecord<String, String> record : accepted) {
          String outcome = failed.contains(record.partition()) ? " unconfirmed" : "";
          System.out.println(record.value() + " " + record.deliveryCount().get() + outcome);
        }
      }
    }
  }

  static void beginWithOldest(String bootstrap, String group) throws Exception {
    ConfigEntry oldest = new ConfigEntry("share.auto.offset.reset", "earliest");
    ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, group);
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
      admin
          .incrementalAlterConfigs(Map.of(resource, List.of(new AlterConfigOp(oldest, AlterConfigOp.OpType.SET))))
          .all()
          .get();
    }
  }
}
