package io.skep.cli.batch;

import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.BatchOperation;
import io.skep.api.model.BatchOperationPage;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "operations",
    description = "Lists batch operations, newest first, or shows, pauses, resumes or stops one.")
public final class Operations implements Runnable {
  @Parameters(arity = "0..1", paramLabel = "KEY", description = "Batch operation key")
  private @Nullable Long key;

  @Option(names = "--pause", description = "Pause the operation")
  private boolean pause;

  @Option(names = "--resume", description = "Resume the operation")
  private boolean resume;

  @Option(
      names = "--stop",
      description = "Stop the operation permanently; completed items are not undone")
  private boolean stop;

  @Option(
      names = "--wait",
      description = "Wait until the operation ends; exit code 1 unless all items succeeded")
  private boolean await;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of results (default: 50)")
  private int limit = 50;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (key == null) {
      list();
      return;
    }
    if (pause || resume || stop) {
      String call = pause ? "suspension" : resume ? "resumption" : "cancellation";
      server.post("/batch-operations/" + key + "/" + call, Json.object());
    }
    var operation = new Operation(key.toString(), server, output);
    if (await) operation.follow();
    else operation.show(operation.read());
  }

  private void list() {
    var answer =
        new Search("batch-operations")
            .newestFirst("startDate")
            .limit(limit)
            .ask(server, BatchOperationPage::new);
    var table = new Table("KEY", "WHAT", "STATE", "ITEMS", "DONE", "FAILED", "STARTED", "BY");
    for (var item : answer.items())
      table.row(
          item.batchOperationKey(),
          Operation.kind(item),
          Operation.state(item),
          item.operationsTotalCount(),
          item.operationsCompletedCount(),
          item.operationsFailedCount(),
          Output.time(item.startDate()),
          item.actorId());
    table.optionalColumn(
        "DESCRIPTION", answer.items().stream().map(BatchOperation::description).toList());
    output.page(answer, answer.page(), table, "No batch operations");
  }
}
