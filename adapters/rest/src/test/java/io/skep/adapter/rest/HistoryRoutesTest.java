package io.skep.adapter.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.TestClient;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.search.HistoryState;
import io.skep.http.RequestHead;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.HistoryStatuses;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HistoryRoutesTest {
  private static String ask(HistoryStatuses statuses) {
    var table = new RouteTable();
    new HistoryRoutes(statuses).addTo(table);
    var client = new TestClient();
    var request =
        new Request(
            RequestHead.of("GET", "/v2/history/status", _ -> null),
            Map.of(),
            Map.of(),
            new byte[0],
            Caller.ANYBODY,
            TenantScope.OFF);
    table.routes().getFirst().handler().handle(request, client);
    return client.answer();
  }

  private static String ask(HistoryStatus... all) {
    return ask(() -> CompletableFuture.completedStage(List.of(all)));
  }

  private static HistoryStatus status(int partitionId, HistoryState state, HistoryGap... gaps) {
    return new HistoryStatus(partitionId, state, 900, 900, List.of(gaps), "a path of the broker");
  }

  @Test
  void shouldBeCompleteOnlyIfAllAreReadyWithoutGaps() {
    HistoryStatus whole = status(1, HistoryState.READY);

    assertTrue(ask(whole).contains("\"isComplete\":true"));
    assertTrue(ask(whole, status(2, HistoryState.FAILING)).contains("\"isComplete\":false"));
  }

  @Test
  void shouldReportGapsWithTheirTimes() {
    String answer =
        ask(
            status(
                1,
                HistoryState.READY,
                new HistoryGap(0, 10, 0, 1_000),
                new HistoryGap(20, 30, 2_000, 3_000)));

    assertEquals(
        """
        200 {"isComplete":false,"partitions":[{"partitionId":1,"state":"READY","gaps":[\
        {"from":null,"to":"1970-01-01T00:00:01.000Z"},\
        {"from":"1970-01-01T00:00:02.000Z","to":"1970-01-01T00:00:03.000Z"}]}]}""",
        answer);
  }

  @Test
  void shouldBeUnavailableWithoutALeader() {
    var refused = new Reply.Refused(Reply.Reason.NOT_LEADER, "no leader", -1);

    String answer =
        ask(() -> CompletableFuture.failedStage(new ReadingException("no leader", refused)));

    assertTrue(answer.startsWith("503"), answer);
  }
}
