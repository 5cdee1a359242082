package io.skep.bootstrap;

import static io.skep.bootstrap.BackedUpCluster.PATIENTLY;
import static io.skep.bootstrap.BackedUpCluster.skep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.backup.BackupSettings;
import io.skep.adapter.backup.StoredBackups;
import io.skep.adapter.sbe.codec.SbeLogCodec;
import io.skep.harness.ClusterSpec;
import io.skep.port.out.backup.ShippedEntry;
import io.skep.port.out.backup.ShippedFile;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Verifies and restores a store that the first release with shipped logs has written: three
/// backups of three partitions. The log after the second has messages between them, and a document.
@Tag("slow")
@Tag("backup")
class ShippedStoreTest {
  private static final Path ARCHIVE = Path.of("src/test/resources/shipped-log-1.zip");

  @TempDir Path directory;
  private Path store;
  private StoredBackups backups;
  private long first;

  @BeforeEach
  void unpack() throws IOException {
    store = directory.resolve("store");
    try (var zip = FileSystems.newFileSystem(ARCHIVE)) {
      BackedUpCluster.copy(zip.getPath("/"), store);
    }
    backups =
        new StoredBackups(new BackupSettings(BackupSettings.Kind.FILESYSTEM, store, null, 0, "1"));
    first = backups.ids().get(1);
  }

  /// For the archive of a new format. Those of released formats stay as they are.
  @Test
  @EnabledIfSystemProperty(named = "archive.write", matches = ".+")
  void shouldWriteAnArchive() throws IOException {
    Path fresh = directory.resolve("fresh");
    try (var cluster = new BackedUpCluster(ClusterSpec.in(directory.resolve("broker")), fresh)) {
      cluster.awaitRanges(1);
      cluster.deploy();
      cluster.upload("invoice", "42 euros");
      List.of("a", "b", "c").forEach(cluster::order);
      cluster.awaitShipped();
      cluster.pay("a");
      PATIENTLY.until("the payment", () -> cluster.running() == 2);
      cluster.awaitShipped();
      cluster.backUp();
      cluster.order("d");
      cluster.awaitShipped();
    }
    Path archive = Path.of(System.getProperty("archive.write"));
    try (var zip = FileSystems.newFileSystem(archive, Map.of("create", "true"))) {
      BackedUpCluster.copy(fresh, zip.getPath("/"));
    }
    assertTrue(Files.size(archive) > 0);
  }

  /// That store has the files of release 0.5: a cluster's ID, its note, and checksums.
  @Test
  void shouldRestoreAStoreWithAClusterIdAndBecomeItsChild() throws IOException {
    // given
    Path named = directory.resolve("named");
    try (var zip = FileSystems.newFileSystem(ARCHIVE.resolveSibling("shipped-log-2.zip"))) {
      BackedUpCluster.copy(zip.getPath("/"), named);
    }
    Path home = directory.resolve("restored");

    // when
    String printed = skep("restore --to-time=latest", named, "--to=" + home.resolve("data")).ok();

    // then
    try (var cluster = new BackedUpCluster(ClusterSpec.in(home), named)) {
      assertEquals(Set.of("a", "b", "c", "d"), cluster.orders());
      cluster.awaitRanges(2);
      JsonNode clusters = cluster.state().get("clusters");
      assertEquals(2, clusters.size(), clusters::toString);
      assertContains("cluster " + clusters.at("/0/clusterId").asText() + " did", printed);
      assertEquals(clusters.at("/0/clusterId"), clusters.at("/1/parentId"));
      assertTrue(
          clusters.at("/0/replaced").asBoolean() && clusters.at("/1/own").asBoolean(),
          clusters::toString);
    }
  }

  private BackedUpCluster.Run verifyAll() {
    return skep(
        "backup verify --to-time latest --backup " + first,
        store,
        "--to=" + directory.resolve("scratch"));
  }

  private Path pathOf(ShippedFile file) throws IOException {
    try (Stream<Path> files = Files.list(store.resolve(first + "/log/" + file.partitionId()))) {
      return files
          .filter(each -> each.getFileName().toString().startsWith(file.firstIndex() + "-"))
          .findFirst()
          .orElseThrow();
    }
  }

  @Test
  void shouldReplayThroughALaterBackupAndLeaveNothingBehind() throws IOException {
    // when
    String printed = verifyAll().ok();

    // then
    for (int partition = 1; partition <= 3; partition++)
      assertTrue(
          printed.matches(
              "(?s).*Partition %d: replayed (\\d\\d+) log entries.*, and \\1 digests match.*"
                  .formatted(partition)),
          printed);
    try (Stream<Path> left = Files.list(directory.resolve("scratch"))) {
      assertEquals(List.of(), left.toList());
    }
    assertEquals(positions(printed), positions(skep("backup verify", store).ok()));
  }

  private static List<String> positions(String printed) {
    return Pattern.compile("position \\d+")
        .matcher(printed)
        .results()
        .map(each -> each.group())
        .toList();
  }

  @Test
  void shouldNameAFileThatIsDamagedOrMissing() throws IOException {
    // given
    ShippedFile shipped = backups.logs().files(first, 2).getFirst();
    Path file = pathOf(shipped);

    // when, then
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2]++;
    Files.write(file, bytes);
    assertContains(file + "' to match its checksum", verifyAll().fails());

    Files.delete(file);
    assertContains(
        "a file with entry %d in '%s".formatted(shipped.firstIndex(), file.getParent()),
        verifyAll().fails());
  }

  @Test
  void shouldNameADocumentThatIsDamagedOrMissing() throws IOException {
    // given
    Path piece;
    try (Stream<Path> pieces = Files.list(store.resolve(first + "/log/documents"))) {
      piece = pieces.findFirst().orElseThrow();
    }

    // when, then
    Files.writeString(piece, "43 euros");
    assertContains(piece + "' and its further pieces to match", verifyAll().fails());

    Files.delete(piece);
    assertContains(piece + "' to exist, but it is missing", verifyAll().fails());
  }

  @Test
  void shouldNameAnEntryWhoseDigestDiffers() throws IOException {
    // given: the file is intact, but the cluster has recorded another outcome
    ShippedLogs logs = backups.logs();
    List<ShippedEntry> entries = logs.read(logs.files(first, 3).getFirst());
    var codec = new SbeLogCodec();
    byte[] content = entries.getFirst().entry().content();
    codec.stampOutcomes(content, codec.decodeEntry(content).batch().outcomes() ^ 1);
    logs.append(first, 3, entries, 0);

    // when, then
    assertContains(
        "log entry %d of partition 3 to have the digest".formatted(entries.getFirst().index()),
        verifyAll().fails());
  }

  @Test
  void shouldTakeCamundasVariables() throws IOException {
    // given
    long timeMs = backups.logs().head(first, 1).untilMs() - 1;
    var variables = new HashMap<String, String>();
    variables.put("ZEEBE_RESTORE", "true");
    variables.put("CAMUNDA_CLUSTER_PARTITIONCOUNT", "3");
    variables.put("CAMUNDA_DATA_PRIMARYSTORAGE_BACKUP_STORE", "FILESYSTEM");
    variables.put("CAMUNDA_DATA_PRIMARYSTORAGE_BACKUP_FILESYSTEM_BASEPATH", store.toString());

    // when
    String latest = skep(variables, List.of("--to=" + directory.resolve("latest"))).ok();
    variables.put(
        "ZEEBE_RESTORE_TO_TIMESTAMP",
        Instant.ofEpochMilli(timeMs).atOffset(ZoneOffset.ofHours(2)).toString());
    String earlier = skep(variables, List.of("--to=" + directory.resolve("earlier"))).ok();

    // then
    assertContains("Restored backup " + backups.ids().getLast() + " and the shipped log", latest);
    assertContains("Restored backup " + first + " and the shipped log", earlier);
    try (Stream<Path> documents = Files.list(directory.resolve("earlier/document-copies"))) {
      assertEquals("42 euros", Files.readString(documents.findFirst().orElseThrow()));
    }
  }

  @Test
  void shouldSayWhichTimesCanBeRestored() {
    String to = "--to=" + directory.resolve("data");
    assertContains(
        "Use --to-time=latest, or a time from",
        skep("restore --to-time 2001-01-01T00:00:00Z", store, to).fails());
    assertContains(
        "that of partition 1 ends at",
        skep("restore", store, "--to-time=2101-01-01 00:00:00", to).fails());
    assertContains("Use a time such as", skep("restore --to-time yesterday", store).fails());
    assertContains("Add --backup=ID or --to-time=TIME", skep("restore", store).fails());
    assertContains(
        "Expected backup 5 in the store", skep("backup verify --backup 5", store).fails());
    assertContains("Usage: skep backup verify", skep("backup verify --help", store).ok());
  }

  private static void assertContains(String expected, String text) {
    assertTrue(text.contains(expected), text);
  }
}
