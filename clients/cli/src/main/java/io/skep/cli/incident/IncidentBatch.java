package io.skep.cli.incident;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.BatchOperation;
import io.skep.api.model.BatchOperationItem;
import io.skep.api.model.IncidentPage;
import io.skep.cli.batch.Confirmation;
import io.skep.cli.batch.Operation;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Runs a batch operation on the incidents that a filter selects.
public record IncidentBatch(Confirmation confirmation, Server server, Output output) {
  private static final int MOST_CHECKED = 1_000;

  /// Retries the incidents.
  ///
  /// @param options further properties of the request
  /// @throws Problem unless it is confirmed, and all retries succeed so far
  public void retry(ObjectNode filter, ObjectNode options) {
    requireNoNewIncidents(
        run(
            "resolution",
            filter,
            options,
            count -> "Retry " + Operation.counted(count, "incident")));
  }

  /// See [Confirmation#run].
  @Nullable String run(
      String call, ObjectNode filter, ObjectNode options, LongFunction<String> question) {
    ObjectNode body = options.deepCopy().set("filter", filter);
    var proposal =
        new Confirmation.Proposal(
            "/incidents/" + call, body, open().matching(filter), "open incidents", question);
    return confirmation.run(proposal, server, output);
  }

  /// Other incidents of the same instances are no failure, unless they are newer than the
  /// operation.
  ///
  /// @param operation `null` if it was not followed to its end
  void requireNoNewIncidents(@Nullable String operation) {
    if (operation == null) return;
    String start = new BatchOperation(server.get("/batch-operations/" + operation)).startDate();
    var raised =
        open()
            .matching("creationTime", Json.object().put("$gte", start))
            .limit(MOST_CHECKED)
            .ask(server, IncidentPage::new);
    if (raised.items().isEmpty()) return;
    ObjectNode instances = Json.object();
    raised
        .items()
        .forEach(each -> instances.withArrayProperty("$in").add(each.processInstanceKey()));
    long count =
        new Search("batch-operation-items")
            .where("batchOperationKey", operation).matching("processInstanceKey", instances).stream(
                    server, BatchOperationItem::new)
                .map(BatchOperationItem::processInstanceKey)
                .distinct()
                .count();
    if (count > 0)
      throw new Problem(
          "After the retry, new incidents were raised in %s%s. See 'skep incident groups'"
              .formatted(
                  raised.items().size() == MOST_CHECKED ? "at least " : "",
                  Operation.counted(count, "instance")));
  }

  private static Search open() {
    return new Search("incidents").where("state", "ACTIVE");
  }
}
