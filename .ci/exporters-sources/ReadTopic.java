import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/// Writes the committed values of a topic's only partition to a file, one per line.
///
/// A killed producer leaves a transaction open. Until it times out, nothing after its first record
/// can be read as committed, so this program continues up to the end of the log.
@SuppressWarnings("DefaultPackage") // A single file outside the modules.
class ReadTopic {
  public static void main(String[] arguments) throws Exception {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", arguments[0], "isolation.level", "read_committed");
    var topic = List.of(new TopicPartition(arguments[1], 0));
    try (var out = Files.newBufferedWriter(Path.of(arguments[2]));
        var consumer =
            new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(topic);
      consumer.seekToBeginning(topic);
      long end = end(arguments[0], topic.getFirst());
      while (consumer.position(topic.getFirst()) < end)
        for (var record : consumer.poll(Duration.ofSeconds(1))) out.write(record.value() + "\n");
    }
  }

  /// Of all that is there, committed or not: the end for readers of what is committed is the first
  /// open transaction.
  private static long end(String server, TopicPartition topic) {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", server, "isolation.level", "read_uncommitted");
    try (var consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      return consumer.endOffsets(List.of(topic)).get(topic);
    }
  }
}
