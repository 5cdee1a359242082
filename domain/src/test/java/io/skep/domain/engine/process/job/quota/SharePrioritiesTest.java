package io.skep.domain.engine.process.job.quota;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.process.job.quota.LimitedCluster.TYPE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.type.JobLimit;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseProcess;
import io.skep.domain.engine.process.job.type.JobWaits;
import io.skep.domain.engine.process.job.type.PausedProcess;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The partition whose jobs have the highest priority gets the capacity of a limit.
class SharePrioritiesTest {
  private static final String VARIABLES = "{\"key\":1}";

  private LimitedCluster cluster = new LimitedCluster();
  private final Deque<ActivatedJob> active = new ArrayDeque<>();

  @ParameterizedTest
  @CsvSource({
    "1, 1, 0, 0",
    "2, 1, 0, 0",
    "3, 3, 0, 0",
    "2, 0, 2, 0",
    "2, 2, 3, 0",
    "3, 0, 0, 2",
    "1, 3, 0, 2"
  })
  @Tag("slow")
  void shouldServeUrgentJobsFirstAndThenTheOthers(int urgent, int maxActive, int rate, int perKey) {
    begin(new JobLimit(maxActive, rate, 1_000, perKey > 0 ? "key" : "", perKey, 0));

    createUrgent(urgent);

    assertTrue(othersAmongUrgent() <= 3);
    assertTrue(work(6).contains(0));
  }

  @Test
  void shouldDivideEquallyInOlderLogs() {
    cluster = new LimitedCluster(10);
    begin(LimitedCluster.atOnce(1));

    createUrgent(2);

    assertTrue(othersAmongUrgent() > 10);
  }

  @Test
  void shouldIgnoreUrgentJobsWhileTheirProcessIsPaused() {
    begin(LimitedCluster.atOnce(1));
    cluster.deploy("refund");
    var refund = new PausedProcess(TENANT, "refund");
    cluster.set(new PauseProcess(refund, true));
    var partition = cluster.get(2);
    partition.create("refund");
    long job =
        partition.elements(TYPE).stream()
            .mapToLong(task -> task.part(PartKind.JOB))
            .max()
            .orElseThrow();
    partition.process(JobChanges.NONE.withPriority(9).of(job, ""));
    for (int i = 0; i < 30; i++) cluster.createWithPriority(3, 5, VARIABLES);

    work(2);
    assertEquals(List.of(5, 5, 5, 5, 5, 5), work(6));
    cluster.set(new PauseProcess(refund, false));
    cluster.pass(Quotas.RENEW_MS);

    assertTrue(work(4).contains(9));
  }

  /// All partitions have jobs of priority 0, and workers wait for them.
  private void begin(JobLimit limit) {
    cluster.limit(limit);
    for (int id = 1; id <= 3; id++) cluster.create(id, 15, VARIABLES);
    work(3);
  }

  private void createUrgent(int partitionId) {
    for (int i = 0; i < 10; i++) cluster.createWithPriority(partitionId, 9, VARIABLES);
    cluster.get(partitionId).restart();
  }

  /// How many jobs of priority 0 are activated before the last urgent one.
  private int othersAmongUrgent() {
    var priorities = new ArrayList<Integer>();
    while (priorities.stream().filter(priority -> priority == 9).count() < 10)
      priorities.addAll(work(1));
    return priorities.lastIndexOf(9) - 9;
  }

  /// Completes one job every 100 ms, and asks the partitions that would notify a worker.
  ///
  /// @return the priorities of at least so many activated jobs
  private List<Integer> work(int count) {
    var priorities = new ArrayList<Integer>();
    for (int round = 0; priorities.size() < count; round++) {
      assertTrue(round < 100, "no job is activated");
      if (!active.isEmpty()) cluster.complete(active.poll());
      for (int i = 0; i < 6; i++) {
        var partition = cluster.get(1 + i % 3);
        if (!JobWaits.isWorthAsking(TYPE, partition.state())) continue;
        for (ActivatedJob job : partition.activate(TYPE, 2)) {
          active.add(job);
          priorities.add(job.priority());
        }
        cluster.partitions.settle();
      }
      cluster.pass(100);
    }
    return priorities;
  }
}
