import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Transactional producers and one {@code read_committed} consumer, all with default settings. A line of stdin is {@code BOOTSTRAP TOPIC
 * PARTITIONS PRODUCERS RECORDS_PER_TRANSACTION WARM_UP_MS WINDOW_MS}; the response has the commits and the aborts of the window, its length in
 * ms, and the median, the 99th and the 99.9th percentile in ms from the send of a record to its consumer.
 */
class TransactionLoad {
  static final int recordBytes = 100;

  final String bootstrap, topic;
  final int partitions, recordsPerTransaction;
  final AtomicLong commits = new AtomicLong(), aborts = new AtomicLong();
  /** Committed records that were sent in the window. */
  final AtomicLong expected = new AtomicLong();
  final List<Long> latencies = new ArrayList<>();
  volatile boolean isOver, isWritten;
  volatile long windowStart = Long.MAX_VALUE, windowEnd = Long.MAX_VALUE;
  volatile Throwable failure;

  TransactionLoad(String[] words) {
    bootstrap = words[0];
    topic = words[1];
    partitions = Integer.parseInt(words[2]);
    recordsPerTransaction = Integer.parseInt(words[4]);
  }

  public static void main(String[] ignored) throws Exception {
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String[] words = line.split(" ");
      try {
        String response =
            new TransactionLoad(words)
                .measure(Integer.parseInt(words[3]), Long.parseLong(words[5]), Long.parseLong(words[6]));
        System.out.println("= " + response);
      } catch (Exception thrown) {
        System.out.println("! " + thrown.toString().replace('\n', ' '));
      }
    }
    System.exit(0);
  }

  String measure(int producers, long warmUpMs, long windowMs) throws Exception {
    CountDownLatch ready = new CountDownLatch(producers + 1);
    List<Thread> threads = new ArrayList<>();
    Thread consumer = new Thread(() -> guard(ready, () -> consume(ready)));
    for (int at = 0; at < producers; at++) {
      int number = at;
      threads.add(new Thread(() -> guard(ready, () -> produce(number, ready))));
    }
    consumer.start();
    threads.forEach(Thread::start);
    ready.await();
    Thread.sleep(warmUpMs);
    long commitsBefore = commits.get(), abortsBefore = aborts.get();
    windowStart = System.nanoTime();
    Thread.sleep(windowMs);
    long committed = commits.get() - commitsBefore, aborted = aborts.get() - abortsBefore;
    windowEnd = System.nanoTime();
    isOver = true;
    for (Thread thread : threads) thread.join();
    isWritten = true;
    consumer.join();
    if (failure != null) throw new KafkaException(failure);
    long[] sorted = latencies.stream().mapToLong(Long::longValue).toArray();
    Arrays.sort(sorted);
    double elapsedMs = (windowEnd - windowStart) / 1e6;
    return String.join(
        " ",
        List.of(
            String.valueOf(committed),
            String.valueOf(aborted),
            String.valueOf(elapsedMs),
            percentile(sorted, 0.5),
            percentile(sorted, 0.99),
            percentile(sorted, 0.999)));
  }

  static String percentile(long[] sorted, double share) {
    return sorted.length == 0 ? "NaN" : String.valueOf(sorted[(int) (sorted.length * share)] / 1e6);
  }

  /** A thread that fails ends the measurement. */
  void guard(CountDownLatch ready, Runnable run) {
    try {
      run.run();
    } catch (Throwable thrown) {
      failure = thrown;
      isOver = true;
      while (ready.getCount() > 0) ready.countDown();
    }
  }

  void produce(int number, CountDownLatch ready) {
    Map<String, Object> properties =
        Map.of("bootstrap.servers", bootstrap, "transactional.id", "bench-" + number, "acks", "all");
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer())) {
      producer.initTransactions();
      ready.countDown();
      for (int at = number; !isOver; at += recordsPerTransaction) {
        try {
          producer.beginTransaction();
          long[] sent = new long[recordsPerTransaction];
          for (int record = 0; record < recordsPerTransaction; record++) {
            sent[record] = System.nanoTime();
            byte[] value = ByteBuffer.allocate(recordBytes).putLong(sent[record]).array();
            producer.send(new ProducerRecord<>(topic, (at + record) % partitions, null, value));
          }
          producer.commitTransaction();
          commits.incrementAndGet();
          expected.addAndGet(Arrays.stream(sent).filter(this::isInWindow).count());
        } catch (ProducerFencedException thrown) {
          throw thrown;
        } catch (KafkaException thrown) {
          producer.abortTransaction();
          aborts.incrementAndGet();
        }
      }
    }
  }

  boolean isInWindow(long sent) {
    return sent >= windowStart && sent < windowEnd;
  }

  void consume(CountDownLatch ready) {
    Map<String, Object> properties =
        Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed", "enable.auto.commit", "false");
    try (KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      List<TopicPartition> all = IntStream.range(0, partitions).mapToObj(at -> new TopicPartition(topic, at)).toList();
      consumer.assign(all);
      consumer.seekToEnd(all);
      all.forEach(consumer::position);
      ready.countDown();
      long deadline = Long.MAX_VALUE;
      while (failure == null && (!isWritten || latencies.size() < expected.get())) {
        if (isWritten && deadline == Long.MAX_VALUE) deadline = System.nanoTime() + 60_000_000_000L;
        if (System.nanoTime() > deadline)
          throw new KafkaException("the consumer has " + latencies.size() + " of " + expected.get() + " records");
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
          long sent = ByteBuffer.wrap(record.value()).getLong();
          if (isInWindow(sent)) latencies.add(System.nanoTime() - sent);
        }
      }
    }
  }
}
