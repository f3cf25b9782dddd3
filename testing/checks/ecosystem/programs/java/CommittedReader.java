import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Responds to each line `TOPIC PARTITION OFFSET` with `OFFSET:VALUE` of the committed records from there on. */
class CommittedReader {
  public static void main(String[] arguments) throws Exception {
    Map<String, Object> properties =
        Map.of(
            "bootstrap.servers", arguments[0],
            "isolation.level", "read_committed",
            "auto.offset.reset", "none",
            "fetch.max.wait.ms", "1");
    KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      String[] words = line.split(" ");
      try {
        TopicPartition partition = new TopicPartition(words[0], Integer.parseInt(words[1]));
        System.out.println("=" + read(consumer, partition, Long.parseLong(words[2])));
      } catch (Exception error) {
        System.out.println("! " + error.toString().replace('\n', ' '));
      }
    }
    System.exit(0);
  }

  static String read(KafkaConsumer<String, String> consumer, TopicPartition partition, long fromOffset) {
    consumer.assign(List.of(partition));
    consumer.seek(partition, fromOffset);
    long lastStableOffset = consumer.endOffsets(List.of(partition)).get(partition);
    StringBuilder found = new StringBuilder();
    while (consumer.position(partition) < lastStableOffset) {
      for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(10))) {
        found.append(' ').append(record.offset()).append(':').append(record.value());
      }
    }
    return found.toString();
  }
}
