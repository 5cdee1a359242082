package io.skep.domain.engine.process.job.quota;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.type.JobLimit;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The values of a limit's key take turns within each priority.
class KeyTurnsTest {
  @ParameterizedTest
  @CsvSource({"1, 0, 0", "2, 0, 0", "1, 2, 1", "3, 2, 1"})
  void shouldServeEveryValueAlthoughUrgentJobsComeInBetween(
      int partitionId, int maxActive, int perKey) {
    var limit = new JobLimit(maxActive, 0, 1_000, "customer", perKey, 0);

    assertEquals(4, customersServed(Engine.LOGIC_VERSION, partitionId, limit).size());
  }

  @Test
  void shouldKeepOneTurnForAllPrioritiesInOlderLogs() {
    assertEquals(1, customersServed(10, 1, new JobLimit(0, 0, 1_000, "customer", 0, 0)).size());
  }

  @ParameterizedTest
  @CsvSource({"1, ''", "2, ''", "1, customer", "3, customer"})
  void shouldServeTheOtherJobsBeforeOneThatTimedOut(int partitionId, String key) {
    var cluster = new LimitedCluster();
    cluster.limit(new JobLimit(1, 0, 1_000, key, 0, 0));
    cluster.create(partitionId, 3, "{\"customer\":1}");
    ActivatedJob hung = cluster.takeOne(partitionId).getFirst();
    while (cluster.get(partitionId).nowMs() < hung.deadlineMs()) cluster.pass(5_000);
    cluster.get(partitionId).restart();

    for (int i = 0; i < 3; i++) {
      ActivatedJob job = cluster.takeOne(partitionId).getFirst();
      assertEquals(i == 2, job.key() == hung.key());
      cluster.complete(job);
    }
  }

  @Test
  void shouldDropPrioritiesWithoutJobsAndBoundTheRest() {
    long[] turns = GroupTurns.NONE;
    for (int priority = 0; priority < 500; priority++)
      turns = GroupTurns.after(turns, priority, priority + 1, _ -> true);

    assertEquals(200, turns.length);
    assertArrayEquals(new long[] {-1, 7, 450, 451}, GroupTurns.after(turns, -1, 7, p -> p == 450));
  }

  /// Four customers have jobs of priority 0, and an urgent job precedes each activation of one.
  private static Set<String> customersServed(int logicVersion, int partitionId, JobLimit limit) {
    var cluster = new LimitedCluster(logicVersion);
    cluster.limit(limit);
    for (int customer = 1; customer <= 4; customer++)
      cluster.create(partitionId, 4, "{\"customer\":%d}".formatted(customer));
    var served = new HashSet<String>();
    for (int round = 0; round < 4; round++) {
      cluster.createWithPriority(partitionId, 5, "{\"customer\":\"urgent\"}");
      for (int i = 0; i < 2; i++) {
        ActivatedJob job = cluster.takeOne(partitionId).getFirst();
        if (!job.variables().toString().contains("urgent")) served.add(job.variables().toString());
        cluster.complete(job);
      }
      cluster.get(partitionId).restart();
    }
    return served;
  }
}
