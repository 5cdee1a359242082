package io.skep.gateway.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.protocol.PartitionQuery.ReportPollers;
import io.skep.domain.protocol.Poller;
import io.skep.domain.protocol.QueryResult.PollersKnown;
import io.skep.port.in.TenantScope;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PollersTest {
  private final SimulatedTime time = new SimulatedTime();
  private final FakeMembership membership = FakeMembership.withLeaders(3, 3);
  private final List<ReportPollers> sent = new ArrayList<>();

  /// Its leader is of a version that knows no such report.
  private final Pollers pollers =
      new Pollers(
          (request, _, _, listener) -> {
            sent.add((ReportPollers) request);
            listener.onReply(new Reply.Refused(Reply.Reason.MALFORMED, "unknown", -1));
          },
          membership,
          time,
          time);

  @Test
  void shouldReportSoonThenRegularlyAndStopOnceNoPollerIsRemembered() {
    // given
    Pollers.Visit visit = pollers.begin(List.of("a"), "pay", "w", false);

    // when
    time.pass(1_000);

    // then
    assertEquals(
        List.of(new Poller("a", "pay", "w", false, 1, time.nowMs())), sent.getLast().pollers());
    visit.end();
    visit.end();
    time.pass(Poller.REPORT_MS);
    assertEquals(2, sent.size());
    assertEquals(0, sent.getLast().pollers().getFirst().open());
    time.pass(Poller.REMEMBERED_MS);
    assertEquals(List.of(), sent.getLast().pollers());
    sent.clear();
    time.pass(Poller.REMEMBERED_MS);
    assertEquals(List.of(), sent);
  }

  @Test
  void shouldReportToANewLeaderWithinASecond() {
    // given
    pollers.begin(List.of("a"), "pay", "w", true);
    time.pass(1_000);

    // when
    membership.lead(1, 2);
    time.pass(1_000);

    // then
    assertEquals(2, sent.size());
  }

  @Test
  void shouldKeepTypesWithoutNamesWhenWorkersAreTooManyAndThenNothing() {
    // when
    for (int i = 0; i < 5_000; i++) pollers.begin(List.of("a"), "pay", "w" + i, false).end();
    pollers.begin(List.of("a"), "x".repeat(10_000), "named", false);
    time.pass(1_000);

    // then
    assertEquals(PollerTable.MOST_NAMED + 2, sent.getLast().pollers().size());
    assertTrue(
        sent.getLast()
            .pollers()
            .contains(new Poller("a", "x".repeat(Poller.MOST_CHARS), "", false, 1, time.nowMs())));
    assertFalse(sent.getLast().isCut());

    // and when
    for (int i = 0; i < 5_000; i++) pollers.begin(List.of("a"), "t" + i, "w", false).end();
    time.pass(1_000);

    // then
    assertEquals(PollerTable.MOST, sent.getLast().pollers().size());
    assertTrue(sent.getLast().isCut());
    time.pass(70_000);
    assertEquals(1, sent.getLast().pollers().size());
    assertFalse(sent.getLast().isCut());
  }

  @Test
  void shouldReturnLocalPollersWithinTheScopeIfTheLeaderCannotAnswer() {
    // given
    pollers.begin(List.of("a", "b"), "pay", "w", false);

    // when
    var known = pollers.all(new TenantScope(true, List.of("b"))).toCompletableFuture().join();

    // then
    assertEquals(
        new PollersKnown(List.of(new Poller("b", "pay", "w", false, 1, time.nowMs())), true),
        known);
    assertEquals(List.of("b"), sent.getLast().tenantIds());
  }
}
