package io.skep.cli.event;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Search;
import io.skep.cli.batch.Confirmation;
import io.skep.cli.batch.FilterReading;
import io.skep.cli.batch.Operation;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// One timer by its key, or all that a filter finds.
public final class TimerSelection {
  @Parameters(
      arity = "0..1",
      paramLabel = "KEY",
      description = "Timer key, as listed by 'skep timer list'; omit it to use a filter")
  private @Nullable Long key;

  @Mixin private TimerFilter filter;

  @Option(names = "--all", description = "Select all timers, instead of a key or a filter")
  private boolean all;

  @Mixin private Confirmation confirmation;

  /// Changes the timers, and prints the result if a filter selects them.
  ///
  /// @param call the end of its path in the API
  /// @param verb stands before "3 timers"
  /// @return the response for a single timer, if the caller still has to print it; otherwise `null`
  @Nullable JsonNode apply(
      String call, ObjectNode body, String verb, Server server, Output output) {
    ObjectNode conditions = filter.read(null);
    boolean hasFilter = all || !conditions.isEmpty();
    Confirmation.check("timers", key != null, hasFilter, !all && FilterReading.isOpen(conditions));
    if (key != null) {
      confirmation.checkForKeys(false);
      JsonNode answer = server.post("/timers/%d/%s".formatted(key, call), body);
      return output.tookJson(answer) ? null : answer;
    }
    confirmation.run(
        new Confirmation.Proposal(
            "/timers/" + call,
            body.set("filter", conditions),
            new Search("timers").matching(conditions),
            "timers",
            count -> verb + " " + Operation.counted(count, "timer")),
        server,
        output);
    return null;
  }
}
