package io.skep.gateway.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Routing;
import io.skep.domain.protocol.PartitionQuery.ReportPollers;
import io.skep.domain.protocol.Poller;
import io.skep.domain.protocol.QueryResult.PollersKnown;
import io.skep.domain.search.Likeness;
import io.skep.domain.view.Entity;
import io.skep.gateway.query.QueryFixture;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Workers;
import io.skep.port.in.query.Workers.JobType;
import io.skep.port.in.query.Workers.Jobs;
import io.skep.port.in.query.Workers.Nearest;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkersTest {
  private final SimulatedTime time = new SimulatedTime();
  private final QueryFixture history = new QueryFixture();
  private final Pollers pollers =
      new Pollers(
          (request, _, _, listener) ->
              listener.onReply(
                  new Reply.Answered(new PollersKnown(((ReportPollers) request).pollers(), false))),
          FakeMembership.withLeaders(3, 3),
          time,
          time);
  private final long nowMs = time.nowMs();
  private int jobs;

  private long job(String type, long ageMs, Object... more) {
    long key = Routing.key(1 + jobs % 3, ++jobs);
    var values =
        new ArrayList<Object>(
            List.of("type", type, "tenantId", "a", "creationTime", nowMs - ageMs));
    values.addAll(List.of(more));
    history.with(Entity.JOB, key, values.toArray());
    return key;
  }

  private List<JobType> types(String only) {
    return new WorkersUseCase(history.queries, pollers, time)
        .overview(TenantScope.OFF, 60_000, only)
        .toCompletableFuture()
        .join()
        .types();
  }

  @Test
  void shouldCountEachOpenJobOnceAndRecentOnesWithinTheWindow() {
    // given
    job("pay", 70_000);
    job("pay", 80_000, "deadline", nowMs + 1, "isReleased", true, "failureTime", nowMs - 5);
    job("pay", 90_000, "deadline", nowMs + 1);
    long stuck = job("pay", 99_000, "isReleased", true, "failureTime", nowMs - 61_000);
    history.with(Entity.INCIDENT, stuck + 100, "jobKey", stuck, "state", "ACTIVE");
    job("pay", 10, "state", "COMPLETED", "endTime", nowMs - 5);
    job("pay", 99_000, "state", "COMPLETED", "endTime", nowMs - 61_000);

    // when
    JobType pay = types(null).getFirst();

    // then
    assertEquals(new Jobs(2, 1, 1, 1, 1, 1, 0), pay.jobs());
    assertEquals(nowMs - 80_000, pay.oldestMs());
  }

  @Test
  void shouldListABacklogWithoutPollersFirstAndSuggestTheNearestType() {
    // given
    job("ship", 1);
    job("ship", 1);
    job("send-mail", 1);
    for (String type : List.of("ship", "send_mail", "send-sms"))
      pollers.begin(List.of("a"), type, "w", false);

    // when
    List<JobType> types = types(null);

    // then
    assertEquals(
        List.of("send-mail", "ship", "send-sms", "send_mail"),
        types.stream().map(JobType::name).toList());
    assertEquals(new Nearest("a", "send_mail", Likeness.SPELLING), types.getFirst().nearest());
    assertEquals(List.of(types.getFirst()), types("send-mail"));
    assertNull(types.get(1).nearest());
  }

  @Test
  void shouldNotCountAWorkerThatHasGoneOrIsOfAnotherTenant() {
    // given
    job("pay", 1);
    pollers.begin(List.of("a"), "pay", "gone", false).end();
    pollers.begin(List.of("b"), "pay", "other", true);
    assertTrue(types(null).getFirst().isAskedFor());

    // when
    time.pass(Workers.ASKED_MS);

    // then
    JobType pay = types(null).getFirst();
    assertFalse(pay.isAskedFor());
    assertEquals(List.of(new Poller("a", "pay", "gone", false, 0, nowMs)), pay.pollers());
    assertEquals(new Nearest("b", "pay", Likeness.SAME), pay.nearest());
  }

  @Test
  void shouldCountTheLeasedJobsOfTheBacklog() {
    // given
    job("pay", 1);
    job("pay", 1, "isLeased", true, "isReleased", true);
    job("pay", 1, "isLeased", true, "deadline", nowMs + 1);

    // then
    assertEquals(new Jobs(2, 1, 0, 3, 0, 0, 1), types(null).getFirst().jobs());
  }
}
