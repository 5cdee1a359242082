package io.skep.gateway.statistics;

import static io.skep.domain.view.field.Condition.ALWAYS;
import static io.skep.port.in.TenantScope.OFF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Routing;
import io.skep.domain.search.HistoryLoss;
import io.skep.domain.view.Entity;
import io.skep.gateway.query.QueryFixture;
import io.skep.port.in.query.JobStatistics.Metric;
import io.skep.port.in.query.JobStatistics.OfError;
import io.skep.port.in.query.JobStatistics.OfType;
import io.skep.port.in.query.JobStatistics.Window;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class JobStatisticsTest {
  private static final Window FIRST = new Window(0, 10_000);
  private static final Window SECOND = new Window(10_000, 20_000);

  private final QueryFixture cluster = new QueryFixture();
  private long jobs;

  private static <T> T await(CompletionStage<T> answer) {
    return answer.toCompletableFuture().join();
  }

  /// One on the next partition.
  private long job(String type, String worker, long createdMs, Object... more) {
    long key = Routing.key((int) (jobs % QueryFixture.PARTITIONS) + 1, 10 * ++jobs);
    var values = new ArrayList<Object>(List.of("type", type, "worker", worker, "tenantId", "t"));
    values.addAll(List.of("creationTime", createdMs, "lastUpdateTime", createdMs));
    values.addAll(List.of(more));
    cluster.with(Entity.JOB, key, values.toArray());
    return key;
  }

  private long failed(Window window) {
    return await(cluster.jobs.total(OFF, window, ALWAYS)).counts().failed().count();
  }

  @Test
  void shouldCountAWorkerOnceThoughItWorksOnAllPartitions() {
    // given
    for (String worker : List.of("ada", "ada", "ada", "bob", ""))
      job("pay", worker, 1, "state", "FAILED", "errorMessage", "no money");

    // then
    assertEquals(2, await(cluster.jobs.byType(OFF, FIRST, ALWAYS)).getFirst().workers());
    assertEquals(
        List.of(new OfError("", "no money", 2)), await(cluster.jobs.byError(OFF, FIRST, ALWAYS)));
  }

  @Test
  void shouldCountTheWorkerOfAJobThatWasCreatedEarlier() {
    job("pay", "ada", 1, "state", "COMPLETED", "endTime", 15_000L);

    assertEquals(1, await(cluster.jobs.byType(OFF, SECOND, ALWAYS)).getFirst().workers());
  }

  @Test
  void shouldKeepARepairedJobAmongTheFailedOfItsTime() {
    // given
    long key =
        job("pay", "ada", 1, "state", "COMPLETED", "errorMessage", "", "lastUpdateTime", 15_000L);
    cluster.with(Entity.INCIDENT, key + 1, "jobKey", key, "creationTime", 2L, "state", "RESOLVED");
    job("pay", "ada", 1, "state", "COMPLETED");

    // then
    assertEquals(1, failed(FIRST));
    assertEquals(0, failed(SECOND));
  }

  @Test
  void shouldBeIncompleteWhereAPartitionHasAGap() {
    // given
    cluster.losses.add(
        new HistoryLoss(HistoryLoss.Cause.GAP, SECOND.fromMs(), SECOND.fromMs() + 1));

    // then
    assertFalse(await(cluster.jobs.total(OFF, FIRST, ALWAYS)).isIncomplete());
    assertTrue(await(cluster.jobs.total(OFF, SECOND, ALWAYS)).isIncomplete());
  }

  @Test
  void shouldFindTheLastTimeOfAGroupBehindThousandsOfNewerJobs() {
    // given
    job("rare", "ada", 5);
    job("rare", "ada", 7);
    job("seldom", "ada", 6);
    for (int i = 0; i < 1_200; i++) job("frequent", "ada", 100 + i);

    // when
    List<OfType> types = await(cluster.jobs.byType(OFF, FIRST, ALWAYS));

    // then
    assertEquals(
        List.of(new Metric(1_200, 1_299L), new Metric(2, 7L), new Metric(1, 6L)),
        types.stream().map(type -> type.counts().created()).toList());
  }
}
