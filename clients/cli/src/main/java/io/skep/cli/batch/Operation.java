package io.skep.cli.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Search;
import io.skep.api.model.BatchOperation;
import io.skep.api.model.BatchOperationItemPage;
import io.skep.api.model.CreatedBatchOperation;
import io.skep.cli.argument.TimeArguments;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.Set;
import java.util.function.Consumer;

/// A batch operation on the server: how far it is, and what came of it.
public final class Operation {
  private static final Set<String> ENDED =
      Set.of("COMPLETED", "PARTIALLY_COMPLETED", "CANCELED", "FAILED");
  private static final int SHOWN_FAILURES = 10;

  /// With the pauses between them, long enough for another leader to take over.
  private static final int FAILED_LOOKS = 20;

  private final String key;
  private final Server server;
  private final Output output;

  public Operation(String key, Server server, Output output) {
    this.key = key;
    this.server = server;
    this.output = output;
  }

  /// Reports that an operation has begun, and returns it.
  ///
  /// @param begun the response to the request that began it
  public static Operation started(JsonNode begun, Server server, Output output) {
    String key = new CreatedBatchOperation(begun).batchOperationKey();
    output.progress(
        "Started operation %s. It continues in the background: see 'skep operation show %s'"
            .formatted(key, key));
    return new Operation(key, server, output);
  }

  String key() {
    return key;
  }

  BatchOperation read() {
    return new BatchOperation(server.get("/batch-operations/" + key));
  }

  /// Prints the operation's progress until it ends, and then shows the result.
  ///
  /// @throws Problem unless it succeeded for all items
  void follow() {
    follow(output::tookJson);
  }

  /// As [#follow()], for a command whose result has more than this operation.
  ///
  /// @param json gets the result in place of the output, if that is JSON
  public void follow(Consumer<JsonNode> json) {
    BatchOperation batch = awaitEnd(output::progress);
    show(batch, json);
    if (batch.operationsTotalCount() == 0 && batch.state().equals("COMPLETED"))
      output.none("The operation had no matching items");
    requireSuccess(batch, "");
  }

  /// Does not wait.
  ///
  /// @throws Problem if it has ended without being done to all its items
  public void requireNoFailure() {
    BatchOperation batch = read();
    if (ENDED.contains(batch.state())) requireSuccess(batch, whereToLook());
  }

  private String whereToLook() {
    return ". See 'skep operation show %s'".formatted(key);
  }

  private void requireSuccess(BatchOperation batch, String advice) {
    if (!batch.state().equals("COMPLETED") || batch.operationsFailedCount() > 0)
      throw new Problem(
          "Operation %s did not succeed for all items. It is %s%s"
              .formatted(key, progress(batch), advice));
  }

  private BatchOperation awaitEnd(Consumer<String> reader) {
    String told = "";
    int failures = 0;
    for (int looks = 1; ; looks++) {
      TimeArguments.pause(looks);
      try {
        BatchOperation batch = read();
        if (ENDED.contains(batch.state())) return batch;
        failures = 0;
        if (!progress(batch).equals(told)) reader.accept(progress(batch));
        told = progress(batch);
      } catch (Problem e) {
        boolean isPassing = e instanceof Problem.Refusal refusal && refusal.isPassing();
        if (isPassing && ++failures < FAILED_LOOKS) continue;
        if (e instanceof Problem.Refusal refusal && refusal.isNotFound()) throw e;
        if (e instanceof Problem.Refusal refusal && refusal.isForbidden())
          throw new Problem(
              "%s%nThis error does not stop operation %s".formatted(e.getMessage(), key), e);
        throw new Problem(
            "%s%nThis error does not stop the operation. Run 'skep operation wait %s' to follow it"
                .formatted(e.getMessage(), key),
            e);
      }
    }
  }

  /// Shows it with the first of its items that have failed.
  void show(BatchOperation batch) {
    show(batch, output::tookJson);
  }

  private void show(BatchOperation batch, Consumer<JsonNode> json) {
    long failed = batch.operationsFailedCount();
    var items =
        new Search("batch-operation-items")
            .where("batchOperationKey", key)
            .where("state", "FAILED");
    if (output.isJson()) {
      ObjectNode all = batch.json().deepCopy();
      json.accept(
          all.<JsonNode>set("failedItems", failed == 0 ? all.arrayNode() : items.all(server)));
      return;
    }
    output.say("Operation %s, %s, is %s", key, kind(batch), progress(batch));
    output.lines(2, batch.description());
    for (var error : batch.errors()) output.lines(2, error.message());
    if (failed == 0) return;
    var table = new Table("FAILED INSTANCE", "WHY");
    var shown = items.limit(SHOWN_FAILURES).ask(server, BatchOperationItemPage::new).items();
    for (var item : shown)
      table.wholeRow(
          item.hasProcessInstanceKey() ? item.processInstanceKey() : item.itemKey(),
          item.errorMessage());
    output.table(table);
    if (failed > SHOWN_FAILURES)
      output.say(
          "and %,d more; 'skep operation show %s --json' lists all of them",
          failed - SHOWN_FAILURES, key);
    if (shown.stream().anyMatch(item -> MappingHint.appliesTo(item.errorMessage())))
      output.warn(MappingHint.TEXT);
  }

  static String kind(BatchOperation batch) {
    String words = Output.words(batch.batchOperationType());
    return batch.isErasure() ? words.replace("delete", "erase") : words;
  }

  /// In the words of the options that bring it about.
  static String state(BatchOperation batch) {
    return switch (batch.state()) {
      case "CREATED", "ACTIVE" -> "running";
      case "SUSPENDED" -> "paused";
      case "CANCELED" -> "stopped";
      default -> Output.words(batch.state());
    };
  }

  private static String progress(BatchOperation batch) {
    long failed = batch.operationsFailedCount();
    return "%s: %,d of %,d done%s"
        .formatted(
            state(batch),
            batch.operationsCompletedCount(),
            batch.operationsTotalCount(),
            failed == 0 ? "" : ", %,d failed".formatted(failed));
  }

  public static String counted(long count, String thing) {
    return "%,d %s%s".formatted(count, thing, count == 1 ? "" : "s");
  }
}
