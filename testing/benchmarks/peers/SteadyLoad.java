import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** As src/sick-broker/load-program.ts, with Kafka's Java client: SteadyLoad BOOTSTRAP TOPIC [KEY=VALUE...] */
public class SteadyLoad {
  static final int TICK_MS = 20;
  static final int PARTITIONS = 6;

  public static void main(String[] arguments) throws InterruptedException {
    String topic = arguments[1];
    Map<String, Object> common = new HashMap<>(Map.of("bootstrap.servers", arguments[0]));
    for (int index = 2; index < arguments.length; index++) {
      String[] setting = arguments[index].split("=", 2);
      common.put(setting[0], setting[1]);
    }
    new Thread(() -> consume(topic, common)).start();
    var producer = new KafkaProducer<>(common, new StringSerializer(), new StringSerializer());
    for (long tick = System.currentTimeMillis() / TICK_MS; ; tick++) {
      Thread.sleep(Math.max(0, tick * TICK_MS - System.currentTimeMillis()));
      var record = new ProducerRecord<String, String>(topic, (int) (tick % PARTITIONS), null, "" + tick * TICK_MS);
      producer.send(record, (metadata, error) -> {
        if (error != null) System.out.println("failed " + error);
      });
    }
  }

  static void consume(String topic, Map<String, Object> common) {
    Map<String, Object> settings = new HashMap<>(Map.of("group.id", topic, "auto.offset.reset", "earliest"));
    settings.putAll(common);
    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of(topic));
    while (true) {
      for (var record : consumer.poll(Duration.ofSeconds(1)))
        System.out.println(record.value() + " " + System.currentTimeMillis());
    }
  }
}
