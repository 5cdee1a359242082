package io.skep.cli.event;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Search;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "timers",
    description =
        "Lists timers that are set, of instances and of start events; the next one first.")
public final class Timers implements Runnable {
  enum Type {
    CATCH_EVENT,
    BOUNDARY_EVENT,
    EVENT_SUB_PROCESS,
    START_EVENT
  }

  @Parameters(
      arity = "0..1",
      paramLabel = "PROCESS",
      description = "Only those of this process; 'order*' for all that begin like that")
  private @Nullable String process;

  @Mixin private TimerFilter filter;

  @Option(names = "--limit", paramLabel = "N", description = "How many at most: 50")
  private int limit = 50;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    JsonNode answer =
        new Search("timers")
            .matching(filter.read(process))
            .sorted("dueDate", "ASC")
            .limit(limit)
            .ask(server);
    var table = new Table("DUE", "TYPE", "PROCESS", "ELEMENT", "INSTANCE", "FIRES", "KEY");
    for (JsonNode timer : answer.path("items"))
      table.row(
          Output.text(timer, "dueDate"),
          Output.text(timer, "type"),
          Output.text(timer, "processDefinitionId"),
          Output.text(timer, "elementId"),
          Output.text(timer, "processInstanceKey"),
          fires(timer),
          Output.text(timer, "timerKey"));
    output.page(answer, table, "There are no such timers");
  }

  private static String fires(JsonNode timer) {
    long times = timer.path("repetitions").asLong();
    String often =
        times == 1
            ? "once"
            : "%s (%s)"
                .formatted(
                    times < 0 ? "for ever" : times + " times", Output.text(timer, "interval"));
    return timer.path("isSuspended").asBoolean() ? often + ", when resumed" : often;
  }
}
