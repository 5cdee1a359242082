package io.skep.cli.event;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Search;
import io.skep.cli.batch.Batch;
import io.skep.cli.batch.FilterReading;
import io.skep.cli.batch.Operation;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Keyboard;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// One timer by its key, or all that a filter finds.
public final class TimerSelection {
  @Parameters(
      arity = "0..1",
      paramLabel = "KEY",
      description = "Of a timer, as 'skep timers' lists it; else a filter")
  private @Nullable Long key;

  @Option(
      names = "--process",
      paramLabel = "ID",
      description = "Only those of this process; 'order*' for all that begin like that")
  private @Nullable String process;

  @Mixin private TimerFilter filter;

  @Option(names = "--all", description = "All timers, in place of a key or a filter")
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

  /// Changes them, and tells of it if they are selected by a filter.
  ///
  /// @param call the end of its path in the API
  /// @param verb stands before "3 timers"
  /// @return the answer for one timer, if that is left to tell; else `null`
  @Nullable JsonNode apply(
      String call, ObjectNode body, String verb, Server server, Output output) {
    ObjectNode conditions = filter.read(process);
    boolean hasFilter = all || !conditions.isEmpty();
    if (hasFilter == (key != null))
      throw new Problem.Misuse(
          "Expected either a KEY or a filter such as --process ID or --all, but got "
              + (hasFilter ? "both" : "neither"));
    if (key != null) {
      JsonNode answer = server.post("/timers/%d/%s".formatted(key, call), body);
      return output.tookJson(answer) ? null : answer;
    }
    if (!all && Batch.isOpen(conditions))
      throw new Problem.Misuse(
          "Expected a filter that selects some timers, but it would take any. Add --all if that is meant");
    JsonNode page = new Search("timers").matching(conditions).limit(1).ask(server).path("page");
    long count = page.path("totalItems").asLong();
    if (count == 0) {
      if (!output.tookJson(body.objectNode().put("operationsTotalCount", 0)))
        output.say("Nothing to do: the filter finds no timers");
      FilterReading.print(conditions, output);
      return null;
    }
    String more = page.path("hasMoreTotalItems").asBoolean() ? "more than " : "";
    String question = "%s %s%s".formatted(verb, more, Operation.counted(count, "timer"));
    if (yes) FilterReading.print(conditions, output);
    else Batch.confirm(question, conditions, keyboard, output);
    JsonNode begun = server.post("/timers/" + call, body.set("filter", conditions));
    Batch.follow(begun, detach, server, output);
    return null;
  }
}
