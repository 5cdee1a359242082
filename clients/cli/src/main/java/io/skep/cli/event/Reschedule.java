package io.skep.cli.event;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.RescheduledTimer;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "reschedule",
    description = "Changes the next due date of timers. A cycle keeps its later dates.")
public final class Reschedule implements Runnable {
  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "New due date in UTC, such as 2026-03-01T09:00, or 2h from now")
  private @Nullable String to;

  @Option(
      names = "--by",
      paramLabel = "DURATION",
      description = "Shift the due date: later, such as 2d, or earlier, such as -30m")
  private @Nullable String by;

  @Mixin private TimerSelection selection;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    JsonNode answer = selection.apply("rescheduling", change(), "Reschedule", server, output);
    if (answer != null)
      output.say(
          "Rescheduled the timer; its key is now %s", new RescheduledTimer(answer).timerKey());
  }

  private ObjectNode change() {
    ObjectNode body = Json.object();
    if (to != null && by == null) return body.put("dueDate", TimerFilter.time("--to", to));
    if (by == null || to != null)
      throw new Problem.Misuse(
          to == null ? "Add --to or --by" : "Use either --to or --by, not both");
    var shift = Duration.ofMillis(TimeSpans.parse("--by", by.replaceFirst("^[+-]", "")));
    return body.put("shiftBy", (by.startsWith("-") ? shift.negated() : shift).toString());
  }
}
