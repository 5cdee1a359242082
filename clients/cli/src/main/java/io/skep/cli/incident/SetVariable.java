package io.skep.cli.incident;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.IncidentVariablePreview;
import io.skep.cli.argument.Values;
import io.skep.cli.batch.Confirmation;
import io.skep.cli.batch.FilterReading;
import io.skep.cli.batch.IncidentReport;
import io.skep.cli.batch.Operation;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "incident-set",
    description = {
      "Sets one variable, or a member such as customer.zip, for the open incidents that a filter selects. --dry-run shows old and new values, and what a worker receives after the retry.",
      "A variable that several incidents share is set once. An item that fails changes nothing, and the exit code is 1: for example if the retry fails at once, or the worker would receive an outdated copy of the variable."
    })
public final class SetVariable implements Runnable {
  private static final String CALL = "variable-update";

  @Mixin private Values variables;

  @Option(
      names = "--feel",
      paramLabel = "NAME=EXPRESSION",
      description =
          "Set the variable to a FEEL expression, evaluated for each incident: --feel 'amount=number(amount)'")
  private @Nullable String feel;

  @Option(names = "--and-retry", description = "Then retry each incident with current inputs")
  private boolean retries;

  @Mixin private IncidentSelection selection;

  @Option(names = "--all", description = "Select all open incidents, instead of a filter")
  private boolean all;

  @Mixin private Confirmation confirmation;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    ObjectNode update = update().put("retry", retries);
    ObjectNode filter = selection.read(server);
    if (!all && FilterReading.isOpen(filter))
      throw new Problem.Misuse("Add a filter such as --group ID, or --all for all open incidents");
    ObjectNode body = update.deepCopy().set("filter", filter);
    if (confirmation.isDryRun()) {
      dryRun(confirmation.expecting(body), filter);
      return;
    }
    if (confirmation.isSkipped()) new RepairReport(preview(body), output).warn();
    var batch = new IncidentBatch(confirmation, server, output);
    String operation = batch.run(CALL, filter, update, count -> question(count, body));
    if (retries) batch.requireNoNewIncidents(operation);
  }

  private ObjectNode update() {
    ObjectNode values = variables.read();
    if (values.size() != (feel == null ? 1 : 0))
      throw new Problem.Misuse(
          "Give one variable, as in -s amount=20 or --feel 'amount=number(amount)'");
    if (feel == null) {
      var only = values.properties().iterator().next();
      return Json.object().put("name", only.getKey()).set("value", only.getValue());
    }
    String[] pair = feel.split("=", 2);
    if (pair.length < 2 || pair[0].isBlank() || pair[1].isBlank())
      throw new Problem.Misuse("Write --feel as NAME=EXPRESSION, such as 'amount=number(amount)'");
    return Json.object().put("name", pair[0].strip()).put("expression", pair[1]);
  }

  private IncidentVariablePreview preview(ObjectNode body) {
    return new IncidentVariablePreview(server.post("/incidents/" + CALL + "/dry-run", body));
  }

  private String question(long count, ObjectNode body) {
    if (!output.isJson()) new RepairReport(preview(body), output).print();
    return "Set the variable for %s%s"
        .formatted(Operation.counted(count, "incident"), retries ? ", and retry" : "");
  }

  private void dryRun(ObjectNode body, ObjectNode filter) {
    FilterReading.print(filter, output);
    IncidentVariablePreview preview = preview(body);
    if (preview.selectedCount() == 0) output.none("The filter matches no open incidents");
    if (!output.tookJson(preview) && preview.selectedCount() > 0) {
      IncidentReport.print(preview.incidents(), output);
      new RepairReport(preview, output).print();
      output.say("Selected: %,d. Nothing was changed.", preview.selectedCount());
    }
    if (preview.failedCount() > 0)
      throw new Problem(
          "%,d of %s would fail"
              .formatted(
                  preview.failedCount(), Operation.counted(preview.triedCount(), "incident")));
  }
}
