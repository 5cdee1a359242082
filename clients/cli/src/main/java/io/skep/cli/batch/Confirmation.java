package io.skep.cli.batch;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.api.model.CreatedBatchOperation;
import io.skep.api.model.FoundPage;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Controls;
import io.skep.cli.output.Keyboard;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options and steps that all changes by a filter share: count, ask, and follow the operation.
public final class Confirmation {
  @Option(
      names = {"--yes", "-y"},
      description = "Skip the confirmation when using a filter; required without a terminal")
  private boolean yes;

  @Option(
      names = {"--detach", "--no-wait"},
      description = "Start the batch operation and do not wait for it to finish")
  private boolean detach;

  private Keyboard keyboard = Keyboard.ofProcess();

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
          "Expected either a KEY or a filter such as --process ID or --all, but got "
              + (hasKeys ? "both" : "neither"));
    if (hasFilter && isOpen)
      throw new Problem.Misuse(
          "Expected a filter that selects some %s, but it matches all of them. Add --all to confirm"
              .formatted(items));
  }

  /// Whether there is neither a terminal nor `--yes`.
  boolean isImpossible() {
    return !yes && !keyboard.isAttended();
  }

  /// Returns the number of matches as text, such as "more than 10,000 timers".
  public static String counted(FoundPage page, String noun) {
    return (page.hasMoreTotalItems() ? "more than " : "")
        + Operation.counted(page.totalItems(), noun);
  }

  /// Reports that a filter matches no items.
  public static void reportNone(String items, JsonNode conditions, Output output) {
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
    if (isImpossible())
      throw new Problem.Misuse(
          "%s? Expected --yes, because there is no terminal to confirm on. Nothing was changed\n%s"
              .formatted(what, FilterReading.of(conditions))
              .strip());
    FilterReading.print(conditions, output);
    if (!yes && !keyboard.ask(Controls.shown(what) + "? [y/N] ").strip().matches("(?i)y|yes"))
      throw new Problem("Nothing was changed");
  }

  /// Reports that an operation has begun, and follows it unless it is detached.
  ///
  /// @return its key if it was followed and succeeded, else `null`
  public @Nullable String follow(JsonNode begun, Server server, Output output) {
    String key = new CreatedBatchOperation(begun).batchOperationKey();
    output.progress(
        "Started operation %s. It continues in the background: see 'skep operations %s'"
            .formatted(key, key));
    if (detach) output.tookJson(begun);
    else new Operation(key, server, output).follow();
    return detach ? null : key;
  }
}
