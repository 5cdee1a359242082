package io.skep.cli.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Search;
import io.skep.cli.argument.InstanceFilter;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Controls;
import io.skep.cli.output.Keyboard;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Options for acting on all instances that a filter finds, and the way there: count, ask, begin an
/// operation on the server, and follow it.
public final class Batch {
  @Mixin private InstanceFilter filter;

  @Option(names = "--all", description = "All instances, in place of keys or a filter")
  private boolean all;

  @Option(
      names = {"--yes", "-y"},
      description = "Does not ask before it acts by a filter; needed without a terminal")
  private boolean yes;

  @Option(names = "--detach", description = "Begins the operation and does not wait for its end")
  private boolean detach;

  private Keyboard keyboard = Keyboard.ofProcess();

  public void use(Keyboard keyboard) {
    this.keyboard = keyboard;
  }

  public InstanceFilter filter() {
    return filter;
  }

  /// Whether instances are selected by options.
  ///
  /// @param hasKeys whether they are named
  /// @throws Problem.Misuse if it is both or neither, or the filter narrows nothing down
  public boolean isMeant(boolean hasKeys) {
    ObjectNode conditions = filter.read();
    boolean hasFilter = all || filter.hasState() || !conditions.isEmpty();
    if (hasKeys == hasFilter)
      throw new Problem.Misuse(
          "Expected either a KEY or a filter such as --process ID or --all, but got "
              + (hasKeys ? "both" : "neither"));
    if (hasFilter && isOpen(conditions) && !all)
      throw new Problem.Misuse(
          "Expected a filter that selects some instances, but it would take any. Add --all if that is meant");
    return hasFilter;
  }

  /// Whether conditions narrow nothing down, such as "$PREFIX*" with a variable that is not set.
  public static boolean isOpen(ObjectNode conditions) {
    return conditions
        .valueStream()
        .allMatch(each -> each.path("$like").asText().matches("\\*+\\??\\**|\\?\\*+"));
  }

  /// Whether nobody can be asked, and `--yes` has not answered.
  boolean isUnconfirmed() {
    return !yes && !keyboard.isAttended();
  }

  /// Acts by the filter of the options. See [#run(Action,ObjectNode,String,Server,Output)].
  public @Nullable String run(Action action, Server server, Output output) {
    ObjectNode body = JsonNodeFactory.instance.objectNode().set("filter", filter.read());
    return run(action, body, "", server, output);
  }

  /// @param body of the call, with its `filter`
  /// @param how ends the question, such as " to version 2"
  /// @return the key of the operation if it was followed to a good end, else `null`
  /// @throws Problem if it is not confirmed, or not done to all items
  @Nullable String run(Action action, ObjectNode body, String how, Server server, Output output) {
    JsonNode page =
        new Search("process-instances")
            .matching(action.within(body.withObjectProperty("filter")))
            .limit(1)
            .ask(server)
            .path("page");
    long count = page.path("totalItems").asLong();
    if (count == 0) {
      if (!output.tookJson(body.objectNode().put("operationsTotalCount", 0)))
        output.say("Nothing to do: the filter finds no instances %s", action.which());
      FilterReading.print(body.path("filter"), output);
      return null;
    }
    confirm(
        () ->
            "%s %s%s%s"
                .formatted(
                    action.verb(),
                    page.path("hasMoreTotalItems").asBoolean() ? "more than " : "",
                    Operation.counted(count, "instance"),
                    how),
        body.path("filter"),
        output);
    JsonNode begun = server.post("/process-instances/" + action.call(), body);
    return follow(begun, detach, server, output);
  }

  /// Tells of an operation that has begun, and unless it is detached of how it goes on.
  ///
  /// @return its key if it was followed to a good end, else `null`
  public static @Nullable String follow(
      JsonNode begun, boolean detach, Server server, Output output) {
    String key = Output.text(begun, "batchOperationKey");
    output.progress(
        "Began operation %s. It goes on without this command: see 'skep operations %s'"
            .formatted(key, key));
    if (detach) {
      output.tookJson(begun);
      return null;
    }
    new Operation(key, server, output).follow();
    return key;
  }

  /// Repeats how the filter was read, and asks unless `--yes` has answered.
  ///
  /// @param question without its mark; worked out only if it is needed
  /// @param conditions empty if the instances are named by their keys
  /// @throws Problem if it is not confirmed
  public void confirm(Supplier<String> question, JsonNode conditions, Output output) {
    if (yes) FilterReading.print(conditions, output);
    else confirm(question.get(), conditions, keyboard, output);
  }

  /// Repeats how the filter was read, and asks.
  ///
  /// @throws Problem unless the user answers yes
  public static void confirm(String what, JsonNode conditions, Keyboard keyboard, Output output) {
    if (!keyboard.isAttended())
      throw new Problem.Misuse(
          "%s? Expected --yes, as there is no terminal to ask at. Nothing was changed\n%s"
              .formatted(what, FilterReading.of(conditions))
              .strip());
    FilterReading.print(conditions, output);
    String answer = keyboard.ask(Controls.shown(what) + "? [y/N] ");
    if (!answer.strip().matches("(?i)y|yes")) throw new Problem("Nothing was changed");
  }
}
