package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.postgres.PostgresPair;
import io.skep.adapter.history.postgres.PostgresSettings;
import io.skep.adapter.history.store.Removals;
import io.skep.domain.Seeds;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.view.Entity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/// Promotes an asynchronous standby at random moments, while a partition archives, deletes and
/// restarts. `-Drounds` sets the number of failovers.
@EnabledIfEnvironmentVariable(named = PostgresPair.PROGRAMS, matches = ".+")
class ArchiveFailoverTest {
  private static final int ROUNDS = Integer.getInteger("rounds", 3);
  private static final int STEPS = 24;

  /// No hold, one that ends within a round, and one that no standby exceeds.
  private static final List<Duration> HOLDS =
      List.of(Duration.ZERO, Duration.ofMillis(150), Duration.ofHours(1));

  private final Random random = new Random(Seeds.first());

  /// The end time of each instance that must be found or be in a gap, by its key.
  private final Map<Long, Long> ends = new TreeMap<>();

  private final Set<Long> deleted = new HashSet<>();

  @TempDir private Path directory;
  private ArchiveFixture partition;
  private PostgresSettings settings;

  @Test
  void shouldFindOrReportEveryInstanceAndServeNoDeletedOne() throws Exception {
    try (var servers = new PostgresPair();
        var fixture = new ArchiveFixture(directory, servers.settings())) {
      partition = fixture;
      for (int round = 0; round < ROUNDS; round++) {
        // given, from the second round on, a standby that may be first in the URL
        if (round > 0) servers.addStandby();
        Duration hold = HOLDS.get(round % HOLDS.size());
        settings = servers.settings().keepingMovedFor(hold);
        partition.restart(settings);
        List<HistoryGap> gapsBefore = partition.gaps();
        int cutAt = random.nextInt(STEPS);
        for (int step = 0; step < STEPS; step++) {
          if (step == cutAt) servers.cutOffStandby();
          step();
        }

        // when, perhaps during a move
        partition.leader.expireSome();
        Thread.sleep(random.nextInt(20));
        servers.failOver();

        // then
        String where = "seed %d, round %d".formatted(Seeds.first(), round);
        assertNoneIsBack(where);
        for (int step = random.nextInt(6); step > 0; step--) {
          step();
          assertNoneIsBack(where);
        }
        settle(servers);
        if (hold.equals(HOLDS.getLast())) assertEquals(gapsBefore, partition.gaps(), where);
        assertFoundOrReported(servers, where);
      }
    }
  }

  private void step() throws InterruptedException {
    int choice = random.nextInt(20);
    if (choice < 8) {
      long endMs = partition.engine.nowMs();
      ends.put(partition.complete(), endMs);
    } else if (choice < 11 && !ends.isEmpty()) {
      long key = new ArrayList<>(ends.keySet()).get(random.nextInt(ends.size()));
      partition.delete(key);
      ends.remove(key);
      deleted.add(key);
    } else if (choice < 12) partition.restart(settings);
    else if (choice < 17) partition.leader.expireAll();
    else {
      partition.leader.expireSome();
      Thread.sleep(random.nextInt(100));
    }
  }

  private void assertNoneIsBack(String where) {
    for (Entity entity : List.of(Entity.PROCESS_INSTANCE, Entity.VARIABLE))
      for (long key : partition.found(entity).orElse(List.of()))
        assertFalse(deleted.contains(key), where + ": deleted instance " + key + " is back");
  }

  /// Empties the files, and waits until the standby of the next round would lack nothing.
  private void settle(PostgresPair servers) {
    partition.restart(servers.settings());
    long endMs = partition.engine.nowMs();
    ends.put(partition.complete(), endMs);
    partition.leadUntil(
        "empty files",
        () ->
            partition.inFiles() == 0
                && SegmentedFixture.read(
                    partition.leader.history().database(1),
                    files -> Removals.read(files.live(), 1).isEmpty()));
  }

  private void assertFoundOrReported(PostgresPair servers, String where) throws Exception {
    List<Long> found = partition.found(Entity.PROCESS_INSTANCE).orElseThrow();
    assertEquals(found, partition.found(Entity.VARIABLE).orElseThrow(), where);
    assertEquals(
        String.valueOf(found.size()), servers.text("SELECT count(*) FROM variable"), where);
    List<HistoryGap> gaps = partition.gaps();
    for (long key : List.copyOf(ends.keySet())) {
      if (found.contains(key)) continue;
      long endMs = ends.remove(key);
      assertTrue(
          gaps.stream().anyMatch(gap -> gap.overlaps(endMs, endMs)),
          "%s: instance %d, which ended at %d, is not in %s".formatted(where, key, endMs, gaps));
    }
    assertEquals(List.copyOf(ends.keySet()), found, where);
    System.out.printf(
        "%s: %d found, %d deleted, %d gaps%n", where, found.size(), deleted.size(), gaps.size());
  }
}
