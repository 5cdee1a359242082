package io.skep.cli.event;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.cli.argument.Tenant;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "start-timers",
    description = "Pauses or resumes the timers that start a process, in all its versions.")
public final class StartTimers implements Runnable {
  enum Change {
    PAUSE,
    RESUME
  }

  @Parameters(index = "0", paramLabel = "pause|resume", description = "What to do")
  private Change change = Change.PAUSE;

  @Parameters(index = "1", paramLabel = "PROCESS", description = "Its id")
  private String process = "";

  @Option(names = "--in-advance", description = "With pause: it need not be deployed yet")
  private boolean inAdvance;

  @Option(
      names = "--catch-up",
      description = "With resume: a timer that has missed dates fires once; else they are skipped")
  private boolean catchUp;

  @Mixin private Tenant tenant;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    boolean pauses = change == Change.PAUSE;
    if (pauses ? catchUp : inAdvance)
      throw new Problem.Misuse(
          "Expected --in-advance with pause and --catch-up with resume, but got the other");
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
  }
}
