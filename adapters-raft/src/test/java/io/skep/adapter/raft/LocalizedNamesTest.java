package io.skep.adapter.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.skep.adapter.raft.Cluster.Broker;
import io.skep.adapter.raft.storage.BrokerMarker;
import io.skep.adapter.raft.storage.RaftNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Names under a locale with digits of its own, such as ١٢٣. Alone, as all tests of this process
/// share the language.
@Isolated
@ParameterizedClass
@EnumSource
@Tag("slow")
class LocalizedNamesTest {
  private static final Locale EGYPT = Locale.forLanguageTag("ar-EG");

  @Parameter Cluster.Kind kind;
  @TempDir Path directory;
  private final Locale usual = Locale.getDefault();
  private Cluster cluster;

  @AfterEach
  void close() {
    if (cluster != null) cluster.close();
    Locale.setDefault(usual);
  }

  private Broker start() {
    cluster.start(0);
    return cluster.leader(1);
  }

  private void create() {
    cluster = new Cluster(directory, 1, 1);
    cluster.kind = kind;
    cluster.entriesBetweenSnapshots = 60;
  }

  /// Fills some log files and takes snapshots.
  private List<String> live() {
    Broker broker = start();
    long before = broker.log().progress().snapshotIndex();
    for (int i = 0; i < 250; i++) broker.commit(i + "x".repeat(5_000));
    RecordingReplica.await("a snapshot", () -> broker.log().progress().snapshotIndex() > before);
    var state = List.copyOf(broker.replica().state);
    broker.stop();
    return state;
  }

  private List<Path> files(String pattern) throws IOException {
    try (var files = Files.walk(directory)) {
      return files.filter(file -> file.getFileName().toString().matches(pattern)).toList();
    }
  }

  @Test
  void shouldFindItsFilesAgainWhateverTheLanguage() throws IOException {
    // given
    Locale.setDefault(EGYPT);
    create();
    live();

    // when
    List<String> state = live();
    Locale.setDefault(Locale.ROOT);

    // then
    assertEquals(state, start().replica().state);
    assertTrue(files(".*[\\p{Nd}&&[^0-9]].*").isEmpty());
  }

  @Test
  void shouldOpenWhatHasTheDigitsOfAnEarlierLanguage() throws IOException {
    // given
    assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "Names must be possible");
    create();
    live();
    List<String> state = live();
    for (Path file : files("log_\\d+-\\d+|snapshot\\.\\d+_\\d+")) {
      String name = file.getFileName().toString();
      Files.move(file, file.resolveSibling(egyptian(name)));
    }

    // when, then
    assertEquals(state, start().replica().state);
  }

  private static String egyptian(String name) {
    var text = new StringBuilder();
    name.chars().forEach(c -> text.append((char) (c >= '0' && c <= '9' ? c - '0' + '٠' : c)));
    return text.toString();
  }

  @Test
  void shouldKeepTheGroupThatAPartitionWasMadeWith() {
    // given
    create();
    UUID group = UUID.nameUUIDFromBytes(new byte[] {1});
    var settings = cluster.settings(0);
    try (var marker = BrokerMarker.claim(directory, settings)) {
      marker.remember(1, group);
    }

    // when
    try (var marker = BrokerMarker.claim(directory, settings)) {

      // then
      assertEquals(group, marker.groupOf(1));
      assertEquals(RaftNames.groupId(settings.clusterName(), 2), marker.groupOf(2));
    }
  }
}
