package io.skep.cli.event;

import io.skep.api.Search;
import io.skep.api.model.Timer;
import io.skep.api.model.TimerPage;
import io.skep.cli.connection.ElementLabels;
import io.skep.cli.connection.Lookups;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "timers",
    description = "Lists the scheduled timers of instances and start events, earliest first.")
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
      description = "Filter by process ID; 'order*' matches a prefix")
  private @Nullable String process;

  @Mixin private TimerFilter filter;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of results (default: 50)")
  private int limit = 50;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var answer =
        new Search("timers")
            .matching(filter.read(process))
            .sorted("dueDate", "ASC")
            .limit(limit)
            .ask(server, TimerPage::new);
    var elements = new ElementLabels(server, output);
    var table = new Table("DUE", "TYPE", "PROCESS", "ELEMENT", "INSTANCE", "FIRES", "KEY");
    for (var timer : answer.items())
      table.row(
          Output.time(timer.dueDate()),
          timer.type(),
          timer.processDefinitionId(),
          elements.of(timer.processDefinitionKey(), timer.elementId()),
          timer.processInstanceKey(),
          fires(timer),
          timer.timerKey());
    if (!output.isJson()) table.optionalColumn("STATE", states(answer.items()));
    output.page(answer, answer.page(), table, "No matching timers");
  }

  private List<String> states(List<Timer> timers) {
    var isPaused = new Lookups(server).pausedProcesses();
    return timers.stream()
        .map(timer -> state(timer, isPaused.test(timer.processDefinitionId(), timer.tenantId())))
        .toList();
  }

  private static String state(Timer timer, boolean isProcessPaused) {
    if (!timer.isSuspended()) return isProcessPaused ? "PROCESS PAUSED" : "";
    return timer.type().equals("START_EVENT") ? "PAUSED" : "SUSPENDED";
  }

  private static String fires(Timer timer) {
    long times = timer.repetitions();
    String often =
        times == 1
            ? "once"
            : "%s (%s)".formatted(times < 0 ? "indefinitely" : times + " times", timer.interval());
    return timer.isSuspended() ? often + ", when resumed" : often;
  }
}
