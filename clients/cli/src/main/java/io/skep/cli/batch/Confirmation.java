package io.skep.cli.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.ChangePreview;
import io.skep.api.model.FoundPage;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Keyboard;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options and steps that all changes by a filter share: count, ask, and follow the operation.
public final class Confirmation implements Keyboard.User {
  @Option(
      names = {"--yes", "-y"},
      description = "Skip the confirmation when using a filter; required without a terminal")
  private boolean yes;

  @Option(
      names = {"--detach", "--no-wait"},
      description = "Start the batch operation and do not wait for it to finish")
  private boolean detach;

  @Option(names = "--dry-run", description = "Show what would happen, without changing anything")
  private boolean isDryRun;

  @Option(
      names = "--expect",
      paramLabel = "N",
      description = "Change nothing unless the filter selects exactly this number")
  private @Nullable Long expected;

  private Keyboard keyboard = Keyboard.ofProcess();

  @Override
  public void use(Keyboard keyboard) {
    this.keyboard = keyboard;
  }

  /// Checks how the items are selected.
  ///
  /// @param items their name, such as "timers"
  /// @param isOpen whether the filter selects everything without `--all`
  /// @throws Problem.Misuse if there are both keys and a filter, neither, or an open filter
  public static void check(String items, boolean hasKeys, boolean hasFilter, boolean isOpen) {
    if (hasKeys == hasFilter)
      throw new Problem.Misuse(
          hasKeys
              ? "Use either a KEY or a filter, not both"
              : "Add a KEY, or a filter such as --process ID or --all");
    if (hasFilter && isOpen)
      throw new Problem.Misuse(
          "The filter matches all %s. Narrow it, or add --all to confirm".formatted(items));
  }

  public boolean isDryRun() {
    return isDryRun;
  }

  /// Whether `--yes` answers the question.
  public boolean isSkipped() {
    return yes;
  }

  /// Refuses the options that a change by keys would ignore.
  ///
  /// @param hasDryRun whether that change has a dry run
  /// @throws Problem.Misuse if one is given
  public void checkForKeys(boolean hasDryRun) {
    if (expected != null || (isDryRun && !hasDryRun))
      throw new Problem.Misuse(
          "Use %s with a filter, not with a KEY. Nothing was changed"
              .formatted(expected != null ? "--expect" : "--dry-run"));
  }

  /// Adds the count of `--expect` to the body of a request, and returns the body.
  public ObjectNode expecting(ObjectNode body) {
    return expected == null ? body : confirming(expected, body);
  }

  /// Has the server refuse a request that selects another count than the one that the user saw.
  public static ObjectNode confirming(long count, ObjectNode body) {
    return body.put("expectedCount", count);
  }

  /// Compares `--expect` with a count that the CLI has determined itself.
  ///
  /// @throws Problem if they differ
  public void checkCount(long count) {
    if (expected != null && expected != count)
      throw new Problem(
          "The filter selects %2$d, not the %1$d of --expect. Nothing was changed"
              .formatted(expected, count));
  }

  /// A batch operation before it is confirmed.
  ///
  /// @param path of its call, below `/v2`
  /// @param body with its `filter`
  /// @param found finds the items that it applies to
  /// @param items their name, such as "timers"
  /// @param question for a count, without the question mark
  public record Proposal(
      String path, ObjectNode body, Search found, String items, LongFunction<String> question) {}

  /// Counts, asks, starts the operation and follows it; or only lists its items in a dry run.
  ///
  /// @return its key if it was followed and succeeded, else `null`
  /// @throws Problem if it is not confirmed, selects another count, or fails for an item
  public @Nullable String run(Proposal proposal, Server server, Output output) {
    ObjectNode body = expecting(proposal.body());
    JsonNode conditions = body.path("filter");
    if (isDryRun) {
      FilterReading.print(conditions, output);
      DryRunReport.ofSelection(preview(proposal.path(), body, server), proposal.items(), output);
      return null;
    }
    if (proposal.found().count(server) == 0) {
      checkCount(0);
      reportNone(proposal.items(), conditions, output);
      return null;
    }
    ask(
        () -> {
          // A search stops counting early, and also finds what the user may not change.
          ObjectNode counting = body.deepCopy();
          if (Action.isSimulated(proposal.path())) counting.put("simulate", false);
          ChangePreview preview = preview(proposal.path(), counting, server);
          confirming(preview.selectedCount(), body);
          if (preview.hasIncidents()) {
            body.put("expectedFingerprint", preview.incidents().fingerprint());
            IncidentReport.print(preview.incidents(), output);
          }
          return proposal.question().apply(preview.selectedCount());
        },
        conditions,
        output);
    return follow(server.post(proposal.path(), body), server, output);
  }

  private static ChangePreview preview(String path, ObjectNode body, Server server) {
    return new ChangePreview(server.post(path + "/dry-run", body));
  }

  /// Returns the number of matches as text, such as "more than 10,000 timers".
  public static String counted(FoundPage page, String noun) {
    return (page.hasMoreTotalItems() ? "more than " : "")
        + Operation.counted(page.totalItems(), noun);
  }

  /// Reports that a filter matches no items.
  private static void reportNone(String items, JsonNode conditions, Output output) {
    output.tookJson(Json.object().put("operationsTotalCount", 0));
    output.none("Nothing to do: the filter matches no " + items);
    FilterReading.print(conditions, output);
  }

  /// Repeats how the filter was read, and asks unless `--yes` has answered.
  ///
  /// @param question without the question mark; computed only if it is needed
  /// @param conditions empty if the instances are named by their keys
  /// @throws Problem if it is not confirmed
  public void ask(Supplier<String> question, JsonNode conditions, Output output) {
    String what = yes ? "" : question.get();
    if (!yes && !keyboard.isAttended())
      throw new Problem.Misuse(
          "%s? Add --yes to confirm. Nothing was changed\n%s"
              .formatted(what, FilterReading.of(conditions))
              .strip());
    FilterReading.print(conditions, output);
    if (!yes) keyboard.confirm(what);
  }

  /// Reports that an operation has begun, and follows it unless it is detached.
  ///
  /// @return its key if it was followed and succeeded, else `null`
  private @Nullable String follow(JsonNode begun, Server server, Output output) {
    var operation = Operation.started(begun, server, output);
    if (detach) output.tookJson(begun);
    else operation.follow();
    return detach ? null : operation.key();
  }
}
