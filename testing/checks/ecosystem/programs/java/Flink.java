import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * A job of Flink that copies the records of TOPIC to TOPIC-output exactly once: {@code Flink BOOTSTRAP TOPIC DIRECTORY [CHECKPOINT]}. Its
 * checkpoints are in DIRECTORY; it begins with CHECKPOINT, if there is one. The value {@code fail} fails the job the first time.
 */
public class Flink {
  static boolean hasFailed;

  public static void main(String[] arguments) throws Exception {
    Configuration configuration = new Configuration();
    configuration.setString("execution.checkpointing.interval", "200 ms");
    configuration.setString("execution.checkpointing.storage", "filesystem");
    configuration.setString("execution.checkpointing.dir", "file://" + arguments[2]);
    configuration.setString("execution.checkpointing.externalized-checkpoint-retention", "RETAIN_ON_CANCELLATION");
    configuration.setString("restart-strategy.type", "fixed-delay");
    configuration.setString("restart-strategy.fixed-delay.attempts", "1000");
    configuration.setString("restart-strategy.fixed-delay.delay", "100 ms");
    if (arguments.length > 3) configuration.setString("execution.state-recovery.path", "file://" + arguments[3]);
    StreamExecutionEnvironment environment = StreamExecutionEnvironment.createLocalEnvironment(2, configuration);
    KafkaSource<String> source =
        KafkaSource.<String>builder()
            .setBootstrapServers(arguments[0])
            .setTopics(arguments[1])
            .setStartingOffsets(OffsetsInitializer.earliest())
            .setValueOnlyDeserializer(new SimpleStringSchema())
            .build();
    KafkaSink<String> sink =
        KafkaSink.<String>builder()
            .setBootstrapServers(arguments[0])
            .setRecordSerializer(
                KafkaRecordSerializationSchema.builder()
                    .setTopic(arguments[1] + "-output")
                    .setValueSerializationSchema(new SimpleStringSchema())
                    .build())
            .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
            .setTransactionalIdPrefix(arguments[1])
            // Its default is more than brokers allow.
            .setProperty("transaction.timeout.ms", "60000")
            .build();
    environment
        .fromSource(source, WatermarkStrategy.noWatermarks(), "source")
        .map((MapFunction<String, String>) Flink::failOnce)
        .sinkTo(sink);
    environment.execute();
  }

  static synchronized String failOnce(String value) {
    if (!value.equals("fail") || hasFailed) return value;
    hasFailed = true;
    throw new IllegalStateException("this record fails the job once");
  }
}
