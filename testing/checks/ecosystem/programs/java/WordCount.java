import java.util.Arrays;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Produced;

/**
 * Counts words exactly once: {@code WordCount BOOTSTRAP TOPIC DIRECTORY [NAME=VALUE]...} reads lines from TOPIC, and writes each new
 * count of a word to TOPIC-output. The rest are further settings. It prints its states, and ends with its stdin.
 */
class WordCount {
  public static void main(String[] arguments) throws Exception {
    String topic = arguments[1];
    StreamsBuilder builder = new StreamsBuilder();
    builder.<String, String>stream(topic)
        .flatMapValues(line -> Arrays.asList(line.split(" ")))
        .groupBy((key, word) -> word)
        .count()
        .toStream()
        .mapValues(String::valueOf)
        .to(topic + "-output", Produced.with(Serdes.String(), Serdes.String()));
    Properties properties = new Properties();
    properties.put("bootstrap.servers", arguments[0]);
    properties.put("application.id", topic + "-counter");
    properties.put("state.dir", arguments[2]);
    properties.put("processing.guarantee", "exactly_once_v2");
    properties.put("default.key.serde", Serdes.StringSerde.class);
    properties.put("default.value.serde", Serdes.StringSerde.class);
    properties.put("num.stream.threads", 2);
    // Every count is written, none is replaced by a later one.
    properties.put("statestore.cache.max.bytes", 0);
    properties.put("consumer.auto.offset.reset", "earliest");
    for (String setting : Arrays.copyOfRange(arguments, 3, arguments.length)) {
      String[] parts = setting.split("=", 2);
      properties.put(parts[0], parts[1]);
    }
    // One that was killed is replaced soon. With group.protocol=streams the broker decides that.
    if (!"streams".equals(properties.get("group.protocol"))) properties.put("consumer.session.timeout.ms", 6000);
    KafkaStreams streams = new KafkaStreams(builder.build(), properties);
    streams.setUncaughtExceptionHandler(
        thrown -> {
          thrown.printStackTrace();
          return StreamThreadExceptionResponse.REPLACE_THREAD;
        });
    streams.setStateListener((now, before) -> System.out.println(now));
    streams.start();
    while (System.in.read() >= 0) continue;
    streams.close();
  }
}
