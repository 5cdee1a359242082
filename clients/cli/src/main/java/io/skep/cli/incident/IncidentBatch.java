package io.skep.cli.incident;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.BatchOperation;
import io.skep.api.model.BatchOperationItem;
import io.skep.api.model.Incident;
import io.skep.cli.batch.Confirmation;
import io.skep.cli.batch.Operation;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Runs a batch operation on the incidents that a filter selects.
public record IncidentBatch(Confirmation confirmation, Server server, Output output) {
  private static final int KEYS_AT_ONCE = 1_000;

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
    List<String> raised =
        open().matching("creationTime", Json.object().put("$gte", start)).stream(
                server, Incident::new)
            .map(Incident::processInstanceKey)
            .distinct()
            .toList();
    long count = 0;
    for (int from = 0; from < raised.size(); from += KEYS_AT_ONCE)
      count +=
          countOwn(operation, raised.subList(from, Math.min(raised.size(), from + KEYS_AT_ONCE)));
    if (count > 0)
      throw new Problem(
          "After the retry, new incidents were raised in %s. See 'skep incident groups'"
              .formatted(Operation.counted(count, "instance")));
  }

  /// Counts the instances that have an item in the operation.
  private long countOwn(String operation, List<String> instanceKeys) {
    ObjectNode instances = Json.object();
    instanceKeys.forEach(instances.withArrayProperty("$in")::add);
    return new Search("batch-operation-items")
        .where("batchOperationKey", operation).matching("processInstanceKey", instances).stream(
                server, BatchOperationItem::new)
            .map(BatchOperationItem::processInstanceKey)
            .distinct()
            .count();
  }

  private static Search open() {
    return new Search("incidents").where("state", "ACTIVE");
  }
}
