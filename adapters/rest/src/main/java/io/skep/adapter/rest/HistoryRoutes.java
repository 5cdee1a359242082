package io.skep.adapter.rest;

import io.skep.adapter.rest.http.Problems;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.search.HistoryState;
import io.skep.http.Client;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.HistoryStatuses;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;

/// Routes that report whether the history is complete.
final class HistoryRoutes implements RouteTable.Source {
  private final HistoryStatuses statuses;

  @Inject
  HistoryRoutes(HistoryStatuses statuses) {
    this.statuses = statuses;
  }

  @Override
  public void addTo(RouteTable table) {
    table.requiring(Operation.IDENTIFIED).get("/v2/history/status", (_, client) -> status(client));
  }

  private void status(Client client) {
    client.answerLater(statuses.all().thenApply(HistoryRoutes::response), HistoryRoutes::problem);
  }

  private static RuntimeException problem(Throwable failure) {
    return ReadingException.replyOf(failure) instanceof Reply.Refused refused
        ? Problems.of(refused)
        : new IllegalStateException(failure);
  }

  private static Response response(List<HistoryStatus> all) {
    boolean isComplete =
        all.stream().allMatch(each -> each.state() == HistoryState.READY && each.gaps().isEmpty());
    var body = new JsonWriter().open().bool("isComplete", isComplete).openArray("partitions");
    for (HistoryStatus status : all) {
      body.open()
          .number("partitionId", status.partitionId())
          .text("state", status.state().name())
          .openArray("gaps");
      status.gaps().forEach(gap -> write(gap, body));
      body.closeArray().close();
    }
    return Response.json(body.closeArray().close());
  }

  static void write(HistoryGap gap, JsonWriter body) {
    body.open();
    if (gap.fromMs() == 0) body.nothing("from");
    else body.time("from", gap.fromMs());
    body.time("to", gap.toMs()).close();
  }
}
