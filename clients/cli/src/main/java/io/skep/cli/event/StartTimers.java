package io.skep.cli.event;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Search;
import io.skep.cli.argument.Tenant;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "start-timers",
    description = "Pauses or resumes the timer start events of all versions of a process.")
public final class StartTimers implements Runnable {
  enum Change {
    PAUSE,
    RESUME
  }

  @Parameters(index = "0", paramLabel = "pause|resume", description = "pause or resume")
  private Change change = Change.PAUSE;

  @Parameters(index = "1", paramLabel = "PROCESS", description = "Process ID")
  private String process = "";

  @Option(names = "--in-advance", description = "Pause even if the process is not deployed yet")
  private boolean inAdvance;

  @Option(
      names = "--catch-up",
      description = "On resuming, fire a timer once if it missed due dates (default: skip them)")
  private boolean catchUp;

  @Mixin private Tenant tenant;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    boolean pauses = change == Change.PAUSE;
    ObjectNode body =
        JsonNodeFactory.instance
            .objectNode()
            .put("processDefinitionId", process)
            .put("tenantId", tenant.id());
    JsonNode answer =
        pauses
            ? server.post("/start-timers/suspension", body.put("evenIfNotDeployed", inAdvance))
            : server.post("/start-timers/resumption", body.put("catchUp", catchUp));
    if (!output.tookJson(answer))
      output.say(
          "%s the start timers of %s", pauses ? "Paused" : "Resumed", Table.printable(process));
    if (pauses && hasNoStartTimer())
      output.warn(
          "Warning: found no scheduled start timer of '%s'. The pause applies to later versions too"
              .formatted(Table.printable(process)));
  }

  /// False if the caller may not search for timers.
  private boolean hasNoStartTimer() {
    var timers =
        new Search("timers")
            .where("processDefinitionId", process)
            .where("tenantId", tenant.id())
            .where("type", Timers.Type.START_EVENT.name());
    try {
      return timers.count(server) == 0;
    } catch (Problem.Refusal _) {
      return false;
    }
  }
}
