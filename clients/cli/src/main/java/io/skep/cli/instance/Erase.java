package io.skep.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.Erasure;
import io.skep.api.model.ErasureExtent;
import io.skep.api.model.ErasureStatus;
import io.skep.api.model.UnerasedBackup;
import io.skep.api.model.UnerasedFile;
import io.skep.cli.argument.TimeArguments;
import io.skep.cli.batch.Batch;
import io.skep.cli.batch.Confirmation;
import io.skep.cli.batch.DryRunReport;
import io.skep.cli.batch.FilterReading;
import io.skep.cli.batch.Operation;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "erase",
    description = "Erases personal data from the history and from all files, and prints a receipt.")
public final class Erase implements Runnable {
  private static final String CALL = "/process-instances/erasure";

  @Parameters(
      arity = "0..*",
      paramLabel = "KEY",
      description = "Process instance keys; omit them to use a filter")
  private List<Long> keys = List.of();

  @Option(
      names = "--value",
      paramLabel = "TEXT",
      description =
          "Erase the finished instances, decision instances, messages and documents that contain this text as a whole word; repeatable")
  private List<String> values = List.of();

  @Mixin private Batch batch;

  @Option(names = "--status", description = "Show where values of the last erasure may remain")
  private boolean status;

  @Option(
      names = "--wait",
      description = "Wait until the values are removed from the files of all brokers")
  private boolean waits;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    boolean dryRun = batch.confirmation().isDryRun();
    ObjectNode result = Json.object();
    if (!status) {
      ObjectNode body = batch.confirmation().expecting(request());
      if (dryRun) {
        var extent = extent(body);
        if (!output.tookJson(extent)) tellExtent(extent);
        FilterReading.print(conditions(body), output);
        return;
      }
      result.setAll(erase(body));
    }
    ErasureStatus left = readStatus();
    if (!output.tookJson(result.<JsonNode>setAll((ObjectNode) left.json()))) tellStatus(left);
    if (!status) requireNoFailure(new Erasure(result));
    if (waits && !left.files().isEmpty())
      throw new Problem("The removal is overdue: the values may remain in the files listed above");
  }

  private void tellExtent(ErasureExtent extent) {
    tell(
        "Would erase " + items(extent),
        extent.runningInstances(),
        extent.parentInstances(),
        extent.sharedDocuments());
    long total =
        extent.erasedInstances() + extent.erasedDecisionInstances() + extent.erasedMessages();
    DryRunReport.ofMatches(extent.matches(), total, output);
  }

  /// The receipt calls an operation pending whether it is slow or has failed.
  private void requireNoFailure(Erasure receipt) {
    try {
      for (var remainder : receipt.remaining())
        if (remainder.reason().equals("DELETION_PENDING"))
          for (String key : remainder.keys()) new Operation(key, server, output).requireNoFailure();
    } catch (Problem.Refusal e) {
      output.warn("Warning: the result of the deletion is unknown. " + e.getMessage());
    }
  }

  private ObjectNode request() {
    if (values.isEmpty()) return Json.object().set("filter", filter());
    if (!keys.isEmpty() || batch.isUsed())
      throw new Problem.Misuse("Use only one of --value, keys and a filter");
    ObjectNode body = Json.object();
    values.forEach(body.putArray("values")::add);
    return body;
  }

  private ObjectNode filter() {
    if (batch.selects(!keys.isEmpty())) return batch.filter().read();
    ObjectNode filter = Json.object();
    var wanted = filter.putObject("processInstanceKey").putArray("$in");
    keys.forEach(key -> wanted.add(key.toString()));
    return filter;
  }

  /// Keys and values need no explanation.
  private JsonNode conditions(ObjectNode body) {
    return keys.isEmpty() && values.isEmpty() ? body.path("filter") : body.objectNode();
  }

  private ObjectNode erase(ObjectNode body) {
    batch.confirmation().ask(() -> question(body), conditions(body), output);
    var begun = new Erasure(server.post(CALL, body));
    if (!output.isJson()) {
      tell(
          "Erased %s and %s, by operation %s"
              .formatted(
                  items(
                      begun.erasedInstances(),
                      begun.erasedDecisionInstances(),
                      begun.erasedMessages()),
                  Operation.counted(begun.erasedDocuments(), "document"),
                  begun.batchOperationKey()),
          begun.runningInstances(),
          begun.parentInstances(),
          begun.sharedDocuments());
      ErasureReceipt.print(begun, output);
    }
    return (ObjectNode) begun.json();
  }

  /// Adds the count that it names to the body.
  private String question(ObjectNode body) {
    ErasureExtent extent = extent(body);
    Confirmation.confirming(extent.erasedInstances(), body);
    return "Permanently erase " + items(extent);
  }

  private ErasureExtent extent(ObjectNode body) {
    return new ErasureExtent(server.post(CALL + "/dry-run", body));
  }

  private String items(ErasureExtent extent) {
    String items =
        items(extent.erasedInstances(), extent.erasedDecisionInstances(), extent.erasedMessages());
    boolean hasDocuments =
        !values.isEmpty() || (extent.erasedInstances() == 0 && extent.erasedDocuments() > 0);
    return hasDocuments
        ? items + " and " + Operation.counted(extent.erasedDocuments(), "document")
        : items;
  }

  private String items(long instances, long decisions, long messages) {
    String counted = Operation.counted(instances, "instance");
    if (values.isEmpty()) return counted;
    return String.join(
        ", ",
        counted,
        Operation.counted(decisions, "decision instance"),
        Operation.counted(messages, "message"));
  }

  private void tell(String what, long running, long parents, long shared) {
    output.say("%s", what);
    if (running > 0)
      output.say(
          "Still running, and not erased: %s. Cancel them, and erase again",
          Operation.counted(running, "instance"));

    if (parents > 0)
      output.say(
          "Not erased: %s that called these, and may contain the same values",
          Operation.counted(parents, "parent instance"));
    if (shared > 0)
      output.say(
          "Not erased, because other instances or cluster variables refer to them: %s",
          Operation.counted(shared, "document"));
  }

  private ErasureStatus readStatus() {
    for (int looks = 1; ; looks++) {
      var left = new ErasureStatus(server.get("/personal-data/erasure"));
      boolean isLate =
          !left.hasFilesGoneBy() || Instant.now().isAfter(Instant.parse(left.filesGoneBy()));
      if (!waits || isLate || left.files().isEmpty()) return left;
      TimeArguments.pause(looks);
    }
  }

  private void tellStatus(ErasureStatus left) {
    var files = left.files();
    if (!left.hasErasedAt() && files.isEmpty()) {
      output.say("Nothing has been erased");
      return;
    }
    if (files.isEmpty()) {
      output.say(
          "Values erased up to %s have been removed from all broker files",
          Output.time(left.erasedAt()));
    } else {
      if (left.hasFilesGoneBy())
        output.say(
            "The values will be removed from all log, state and record files by %s, if all brokers are running and exporters keep up",
            Output.time(left.filesGoneBy()));
      if (status || waits) tellFiles(files);
      else output.say("Run 'skep instance show-erasure' to see what remains");
    }
    tellBackups(left);
  }

  private void tellFiles(List<UnerasedFile> files) {
    var table = new Table("BROKER", "PARTITION", "MAY STILL BE IN");
    for (var each : files) table.wholeRow(each.brokerId(), each.partitionId(), each.what());
    output.table(table);
  }

  private void tellBackups(ErasureStatus left) {
    String ids =
        left.backups().stream()
            .map(each -> String.valueOf(each.backupId()))
            .collect(Collectors.joining(", "));
    if (left.hasBackupsProblem()) output.say("Backups cannot be listed: %s", left.backupsProblem());
    else if (ids.isEmpty()) output.say("No backup contains them");
    else if (left.hasBackupsGoneBy())
      output.say(
          "Backups that may still contain them: %s. The backup schedule deletes the last of them by %s",
          ids, Output.time(left.backupsGoneBy()));
    else
      output.say(
          "Backups that may still contain them: %s. These are not scheduled for deletion: take a new backup, then delete them. Check with 'skep backup list' that none is of another cluster that needs it",
          ids);
    String logs =
        left.backups().stream()
            .filter(UnerasedBackup::hasShippedLog)
            .map(each -> String.valueOf(each.backupId()))
            .collect(Collectors.joining(", "));
    if (!logs.isEmpty())
      output.say("So may the shipped logs of these backups, which are deleted with them: %s", logs);
  }
}
