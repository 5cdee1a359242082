package io.skep.partition.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.protocol.PartitionQuery.ReportPollers;
import io.skep.domain.protocol.Poller;
import io.skep.domain.protocol.QueryResult.PollersKnown;
import io.skep.port.out.SimulatedTime;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PollerReportsTest {
  private final SimulatedTime time = new SimulatedTime();
  private final PollerReports reports = new PollerReports(time);

  private void report(long gateway, Poller... pollers) {
    reports.take(new ReportPollers(gateway, List.of(pollers), false, false, List.of()));
  }

  private PollersKnown ask(String... tenants) {
    return reports.take(new ReportPollers(0, List.of(), false, true, List.of(tenants)));
  }

  private static Poller poller(String tenant, int open, long lastMs) {
    return new Poller(tenant, "pay", "w", false, open, lastMs);
  }

  @Test
  void shouldAddUpTheLastReportsOfGatewaysWithinTheTenants() {
    // when
    report(1, poller("a", 7, 1));
    report(1, poller("a", 1, 10), poller("b", 1, 10));
    report(2, poller("a", 2, 20));

    // then
    assertEquals(new PollersKnown(List.of(poller("a", 3, 20)), false), ask("a"));
    assertEquals(2, ask().pollers().size());
  }

  @Test
  void shouldCloseAndLaterForgetThePollersOfASilentGateway() {
    // given
    report(1, poller("a", 1, 10));

    // when
    time.pass(3 * Poller.REPORT_MS);

    // then
    assertEquals(List.of(poller("a", 0, 10)), ask().pollers());
    time.pass(Poller.REMEMBERED_MS);
    assertEquals(List.of(), ask().pollers());
  }

  @Test
  void shouldMarkTheResultAsTruncatedIfThereAreTooManyPollers() {
    // given
    report(1, poller("first", 1, 10));

    // when
    report(
        2,
        IntStream.range(0, PollerReports.MOST_KEPT)
            .mapToObj(i -> poller("t" + i, 1, i))
            .toArray(Poller[]::new));

    // then
    assertEquals(new PollersKnown(List.of(), true), ask("first"));
    assertEquals(PollerReports.MOST_TOLD, ask().pollers().size());
  }
}
