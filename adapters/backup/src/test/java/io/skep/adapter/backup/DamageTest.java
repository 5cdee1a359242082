package io.skep.adapter.backup;

import static io.skep.adapter.backup.StoreFixture.OURS;
import static io.skep.adapter.backup.StoreFixture.THEIRS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.backup.StoreFixture.Kind;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.port.out.backup.BackupListing.ClusterNote;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.DamagedBackupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the store says of missing and damaged files, and what a restore gets.
class DamageTest {
  @TempDir Path directory;
  private StoreFixture store;
  private StoredBackups backups;

  private void open(Kind kind) throws IOException {
    store = new StoreFixture(kind, directory);
    backups = store.backups;
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static final String LIVE = "history/partition-1.db";
  private static final String FIRST = "history/partition-1.segments/1-1.crc-00000000";
  private static final String SECOND = "history/partition-1.segments/2-1.crc-00000000";

  @ParameterizedTest
  @ValueSource(strings = {"backup.json", "partition-1.json"})
  @Tag("slow")
  void shouldNoticeEveryFlippedBitAndEveryTruncation(String name) throws IOException {
    // given
    open(Kind.DIRECTORY);
    backups.begin(
        1, 1, ClusterLayout.first(1, PartitionDistribution.roundRobin(1, 1, 1)), OURS, true);
    backups.store(1, 1, 0, 100, () -> StoredBackupsTest.copyOf(store.file("sm/state.1")));
    Backup intact = backups.find(1);
    Path file = store.base.resolve("1/" + name);
    byte[] content = Files.readAllBytes(file);
    int checksumName = new String(content, UTF_8).indexOf("checksum\"");

    for (int at = 0; at < content.length; at++) {
      byte[] flipped = content.clone();
      flipped[at] ^= (byte) (1 << (at % 3));
      for (byte[] damaged : List.of(flipped, Arrays.copyOf(content, at))) {
        // when
        Files.write(file, damaged);
        Backup found = backups.find(1);

        // then
        boolean looksOlder = checksumName > 0 && at >= checksumName && at < checksumName + 8;
        if (looksOlder && found.equals(intact)) continue;
        assertTrue(found.damage().contains(name), new String(damaged, UTF_8));
        assertFalse(found.isComplete());
        assertEquals(OURS, found.cluster());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup.json", "partition-1.json"})
  void shouldNameAMissingDescription(String name) throws IOException {
    open(Kind.S3);
    store.take(1, "sm/state.1");
    store.objects.delete("1/" + name);

    Backup found = backups.find(1);

    assertTrue(found.damage().contains(name), found.damage());
    assertEquals(OURS, found.cluster());
  }

  @Test
  void shouldReadDescriptionsWithoutAChecksum() throws IOException {
    open(Kind.DIRECTORY);
    String released =
        "{'format':1,'backupId':1,'partitionCount':2,'createdAt':'2026-01-01T00:00:00Z','layout':null}"
            .replace('\'', '"');
    store.objects.write("1/backup.json", released.getBytes(UTF_8));
    assertEquals(2, backups.find(1).partitionCount());
    assertEquals("", backups.find(1).damage());

    for (String damaged :
        List.of(
            released.replace("\"format\":1", "\"format\":2"),
            released.replace("null", "\"AQID\""),
            released.replace("-01T", "-41T"),
            "null")) {
      store.objects.write("1/backup.json", damaged.getBytes(UTF_8));
      assertTrue(backups.find(1).damage().contains("backup.json"), damaged);
      assertThrows(DamagedBackupException.class, () -> backups.layout(1));
    }
  }

  @Test
  void shouldListAClusterWhoseNoteIsDamaged() throws IOException {
    open(Kind.DIRECTORY);
    var note = new ClusterNote(OURS, List.of(3L), List.of(THEIRS.id()));
    backups.write(note);
    backups.write(new ClusterNote(THEIRS, List.of(), List.of()));
    store.flip("clusters/" + THEIRS.id() + ".json", true);

    assertEquals(List.of(note), backups.notes());
    assertEquals(List.of(OURS.id(), THEIRS.id()), backups.clusterIds());
  }

  @Test
  void shouldRememberWhichRestoresHaveSkippedAnErasure() throws IOException {
    open(Kind.DIRECTORY);
    backups.recordErasure(new ErasureRecord(List.of(), List.of(), List.of(), List.of()), OURS.id());
    String name = backups.erasures().records().getFirst().name();

    backups.recordSkip(name, 7);
    backups.recordSkip(name, 9);

    assertEquals(1, backups.erasures().records().size());
    assertEquals(Set.of(7L, 9L), backups.erasures().records().getFirst().skippedByRestoresOf());
    assertThrows(IOException.class, () -> backups.recordSkip("unknown", 7));
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void shouldLeaveOutOnlyDamagedHistory(Kind kind) throws IOException {
    // given: a check has found it
    open(kind);
    store.take(1, "sm/state.1", LIVE, FIRST, SECOND);
    store.flip(store.located(1, FIRST), true);
    backups.check(1);
    assertFalse(backups.find(1).isComplete());
    assertEquals(1, backups.partition(1, 1).damages().size());
    assertTrue(
        assertThrows(
                DamagedBackupException.class,
                () -> fetch(new RestoreSource(backups, Set.of(), false)))
            .isHistorySegment());

    // when, then
    var source = new RestoreSource(backups, Set.of(), true);
    assertTrue(source.find(1).isComplete());
    assertEquals(Set.of("sm/state.1", LIVE, SECOND), fetch(source));
    assertEquals(1, source.skippedSegments().size());
    assertEquals(Set.of("sm/state.1"), fetch(new RestoreSource(backups, Set.of(), false, false)));

    store.objects.delete(store.located(1, LIVE));
    assertEquals(Set.of("sm/state.1"), fetch(source));

    store.flip(store.located(1, "sm/state.1"), true);
    assertFalse(assertThrows(DamagedBackupException.class, () -> fetch(source)).isHistorySegment());
    backups.check(1);
    assertFalse(source.find(1).isComplete());
  }

  private Set<String> fetch(RestoreSource source) throws IOException {
    Path to = Files.createTempDirectory(directory, "restored");
    source.partition(1, 1).fetch(to);
    return new DirectoryStore(to).stamps("").keySet();
  }
}
