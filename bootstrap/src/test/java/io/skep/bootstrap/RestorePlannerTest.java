package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.backup.BackupSettings;
import io.skep.adapter.backup.StoredBackups;
import io.skep.domain.Seeds;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.domain.protocol.BackupState;
import io.skep.domain.protocol.BackupState.Gap;
import io.skep.gateway.backup.BackupStates;
import io.skep.gateway.backup.RestoreAdvice;
import io.skep.gateway.backup.RestorePlanner;
import io.skep.gateway.backup.RestoreRequest;
import io.skep.gateway.backup.StoreContents;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.DamagedLogException;
import io.skep.port.out.backup.LogEntry;
import io.skep.port.out.backup.MailCount;
import io.skep.port.out.backup.PartitionCopy;
import io.skep.port.out.backup.PartitionCopy.CopiedFile;
import io.skep.port.out.backup.RestorePoint;
import io.skep.port.out.backup.ShippedEntry;
import io.skep.port.out.backup.ShippedHead;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plans restores from made-up logs in a real store.
class RestorePlannerTest {
  /// Later than the clock, which dates the backups.
  private static final long START_MS = 4_000_000_000_000L;

  private static final ClusterIdentity CLUSTER = new ClusterIdentity("a", "", "a", 0, 0, 0);

  @TempDir Path directory;
  private StoredBackups backups;
  private ShippedLogs logs;

  @BeforeEach
  void open() throws IOException {
    Path store = Files.createTempDirectory(directory, "store");
    backups =
        new StoredBackups(new BackupSettings(BackupSettings.Kind.FILESYSTEM, store, null, 0, "1"));
    logs = backups.logs();
  }

  private record NoFiles(String group, long term, String snapshot, List<CopiedFile> files)
      implements PartitionCopy {
    @Override
    public void close() {}
  }

  /// Begins a backup whose marks have this index and time.
  private void backUp(long id, int partitions, long index, long atMs, boolean completes)
      throws IOException {
    backups.begin(id, partitions, null, CLUSTER, false);
    var start = new ShippedHead.Start(index, START_MS + atMs, List.of());
    for (int partition = 1; partition <= partitions; partition++) {
      if (completes) backups.store(id, partition, 0, 1, () -> new NoFiles("", 1, "", List.of()));
      logs.write(id, partition, new ShippedHead(start, false, index, start.timeMs(), 30_000, 0));
    }
  }

  private static ShippedEntry entry(long index, long atMs, MailCount... mail) {
    return new ShippedEntry(
        new LogEntry(index, 1, new byte[1]), START_MS + atMs, true, List.of(mail), List.of());
  }

  private void ship(long id, int partition, long nextId, ShippedEntry... entries)
      throws IOException {
    logs.append(id, partition, List.of(entries), nextId);
  }

  private RestorePoint plan(long toMs) throws IOException {
    long timeMs = toMs == RestoreRequest.LATEST ? toMs : START_MS + toMs;
    return plan(RestoreRequest.of(null, timeMs));
  }

  private RestorePoint plan(RestoreRequest request) throws IOException {
    return new RestorePlanner(StoreContents.read(backups, logs, null), logs).plan(request).point();
  }

  private List<Long> ends(long toMs) throws IOException {
    return plan(toMs).ends().stream().map(RestorePoint.End::index).toList();
  }

  private BackupState state() throws IOException {
    return BackupStates.of(StoreContents.read(backups, logs, null), logs, null);
  }

  @Test
  void shouldLeaveOutWhatDependsOnAnUnshippedMessage() throws IOException {
    // given: 1 has not shipped its message to 2, which has passed it on to 3
    backUp(1, 3, 0, 0, true);
    ship(1, 1, 0, entry(1, 10));
    ship(1, 2, 0, entry(1, 10), entry(2, 20, new MailCount(1, 0, 0, 1), new MailCount(3, 1, 0, 0)));
    ship(1, 3, 0, entry(1, 10), entry(2, 15));
    ship(1, 3, 0, entry(3, 30, new MailCount(2, 0, 0, 1)), entry(4, 40));

    // when, then
    assertEquals(List.of(1L, 1L, 2L), ends(RestoreRequest.LATEST));

    // when: the sender's clock is ahead
    ship(1, 1, 0, entry(2, 35, new MailCount(2, 1, 0, 0)));

    // then
    assertEquals(List.of(2L, 2L, 4L), ends(RestoreRequest.LATEST));
    assertEquals(List.of(1L, 1L, 2L), ends(30));
  }

  @Test
  void shouldFindTheLatestConsistentEntriesWhereverTheLogsEnd() {
    Seeds.of(
        5,
        random -> {
          // given: two partitions, whose entries each send, receive or take an acknowledgement
          open();
          backUp(1, 2, 0, 0, true);
          List<List<MailCount>> counts =
              List.of(
                  new ArrayList<>(List.of(MailCount.none(2))),
                  new ArrayList<>(List.of(MailCount.none(1))));
          for (int step = 0; step < 80; step++) {
            int own = random.nextInt(2);
            counts
                .get(own)
                .add(
                    next(
                        counts.get(own).getLast(),
                        counts.get(1 - own).getLast(),
                        random.nextInt(3)));
          }
          int[] shipped = {
            random.nextInt(counts.get(0).size()), random.nextInt(counts.get(1).size())
          };
          for (int own = 0; own < 2; own++)
            shipInOverlappingFiles(own + 1, counts.get(own), shipped[own]);

          // when
          List<Long> ends = ends(RestoreRequest.LATEST);

          // then
          long[] best = {0, 0};
          for (int one = 0; one <= shipped[0]; one++) {
            for (int two = 0; two <= shipped[1]; two++) {
              MailCount a = counts.get(0).get(one);
              MailCount b = counts.get(1).get(two);
              if (a.acknowledged() <= b.received()
                  && b.received() <= a.sent()
                  && b.acknowledged() <= a.received()
                  && a.received() <= b.sent())
                best = new long[] {Math.max(best[0], one), Math.max(best[1], two)};
            }
          }
          assertEquals(List.of(best[0], best[1]), ends);
        });
  }

  private static MailCount next(MailCount own, MailCount other, int action) {
    return new MailCount(
        own.partitionId(),
        own.sent() + (action == 0 ? 1 : 0),
        action == 1 ? other.received() : own.acknowledged(),
        action == 2 ? other.sent() : own.received());
  }

  private void shipInOverlappingFiles(int partition, List<MailCount> counts, int last)
      throws IOException {
    for (int first = 1; first <= last; first += 8)
      ship(
          1,
          partition,
          0,
          IntStream.rangeClosed(first, Math.min(last, first + 10))
              .mapToObj(index -> entry(index, index, counts.get(index)))
              .toArray(ShippedEntry[]::new));
  }

  @Test
  void shouldNotEndWithAnEntryWhoseMessagesAreUnknown() throws IOException {
    // given
    backUp(1, 1, 0, 0, true);
    var unknown =
        new ShippedEntry(entry(2, 20).entry(), START_MS + 20, false, List.of(), List.of());
    ship(1, 1, 0, entry(1, 10), unknown, entry(3, 30));

    // when, then
    assertEquals(List.of(1L), ends(25));
    assertEquals(List.of(3L), ends(30));
  }

  @Test
  void shouldContinueThroughAFailedBackupAndListTheGapAfterIt() throws IOException {
    // given
    backUp(1, 1, 0, 0, true);
    ship(1, 1, 2, entry(1, 1_000));
    backUp(2, 1, 1, 1_000, false);
    ship(2, 1, 0, entry(2, 2_000));
    backUp(3, 1, 9, 100_000, true);

    // when, then
    assertEquals(1, plan(2_000).backupId());
    assertEquals(List.of(2L), ends(2_000));
    assertFalse(plan(2_000).ends().getFirst().isInDoubt());
    assertEquals(3, plan(RestoreRequest.LATEST).backupId());
    assertEquals(List.of(new Gap(START_MS + 2_000, START_MS + 100_000)), state().gaps());
    String refusal = assertThrows(IOException.class, () -> plan(50_000)).getMessage();
    assertTrue(refusal.contains("ends at " + Instant.ofEpochMilli(START_MS + 2_000)), refusal);
  }

  @Test
  void shouldRestoreIntoAGapOnlyFromANamedBackup() throws IOException {
    // given: without a later range, the partition may only be idle
    backUp(1, 1, 0, 0, true);
    ship(1, 1, 0, entry(1, 2_000));
    assertTrue(plan(3_000).ends().getFirst().isInDoubt());

    // when
    backUp(2, 1, 9, 10_000, true);

    // then
    for (long inGap : new long[] {2_001, 9_999}) {
      String refusal = assertThrows(IOException.class, () -> plan(inGap)).getMessage();
      assertTrue(refusal.contains("is in the gap"), refusal);
      assertEquals(
          RestoreRequest.of(1L, START_MS + 2_000),
          new RestoreAdvice(backups, logs).nextBest(RestoreRequest.of(null, START_MS + inGap)));
    }
    assertEquals(List.of(1L), ends(2_000));
    assertEquals(List.of(9L), ends(10_000));
    RestorePoint named = plan(RestoreRequest.of(1L, START_MS + 3_000));
    assertTrue(named.ends().getFirst().isInDoubt());
  }

  @Test
  void shouldSayWhyANamedBackupCannotBeRestored() throws IOException {
    // given
    backUp(1, 1, 0, 0, false);
    BackupStore.Source failing =
        () -> {
          throw new IOException("no disk");
        };
    assertThrows(IOException.class, () -> backups.store(1, 1, 0, 100, failing));

    // when
    var failed = assertThrows(IOException.class, () -> plan(RestoreRequest.of(1L, null)));
    var absent = assertThrows(IOException.class, () -> plan(RestoreRequest.of(5L, null)));

    // then
    assertTrue(failed.getMessage().contains("partition 1 has failed: no disk"), failed::getMessage);
    assertTrue(absent.getMessage().contains("there are only 1"), absent::getMessage);
  }

  @Test
  void shouldRestoreUpToAMissingFileOnly() throws IOException {
    // given
    backUp(1, 1, 0, 0, true);
    ship(1, 1, 0, entry(1, 10), entry(2, 20));
    ship(1, 1, 0, entry(4, 40));

    // when, then
    assertEquals(List.of(1L), ends(15));
    assertThrows(DamagedLogException.class, () -> plan(RestoreRequest.LATEST));
    assertEquals(START_MS + 20, state().ranges().getFirst().toMs());
  }

  @Test
  void shouldRestoreABackupAfterWhichOnlySomePartitionsHadBegunToShip() throws IOException {
    // given
    backups.begin(1, 2, null, CLUSTER, false);
    for (int partition = 1; partition <= 2; partition++)
      backups.store(1, partition, 0, 1, () -> new NoFiles("", 1, "", List.of()));
    var start = new ShippedHead.Start(0, START_MS, List.of());
    logs.write(1, 1, new ShippedHead(start, false, 0, START_MS, 30_000, 0));
    ship(1, 1, 0, entry(1, 100));

    // when, then
    assertEquals(RestorePoint.of(1), plan(RestoreRequest.LATEST));

    // when: the other partition would have shipped by now, so its log is lost
    ship(1, 1, 0, entry(2, 10_000));

    // then
    assertThrows(DamagedLogException.class, () -> plan(RestoreRequest.LATEST));
  }

  @Test
  void shouldKnowThatABackupWasDeletedWhenAnotherClusterWantsItsId() throws IOException {
    // given
    backUp(1, 1, 0, 0, true);
    ship(1, 1, 2, entry(1, 10));
    backUp(2, 1, 1, 10, true);
    backups.delete(2, CLUSTER.id());

    // when
    backups.begin(2, 1, null, new ClusterIdentity("b", "", "b", 0, 0, 0), true);

    // then
    assertEquals(1, plan(new RestoreRequest("a", null, null, null, List.of(), false)).backupId());
  }

  @Test
  void shouldLeaveNoFileInADeletedBackup() throws IOException {
    // given
    backUp(1, 1, 0, 0, true);
    backups.delete(1, "");

    // when, then
    assertFalse(logs.append(1, 1, List.of(entry(1, 10)), 0));
    assertEquals(List.of(), backups.ids());
  }
}
