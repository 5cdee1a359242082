package io.skep.cli.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.model.ProcessUsageList;
import io.skep.cli.argument.InstanceFilter;
import io.skep.cli.argument.Tenant;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// What the commands that pause and resume a whole process have in common.
public abstract class ProcessPause implements Runnable {
  @Parameters(paramLabel = "PROCESS", description = "Process ID")
  private String process = "";

  @Mixin private Tenant tenant;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Command(
      name = "pause",
      description =
          "Pauses all versions of a process: no instance starts or advances, and no job is activated. Cancellations still work, and results, messages and signals are kept in their order.")
  public static final class Begin extends ProcessPause {
    @Override
    public void run() {
      change(true);
    }
  }

  @Command(
      name = "resume",
      description =
          "Resumes a paused process. Separate pauses of its jobs and start timers stay in force.")
  public static final class End extends ProcessPause {
    @Override
    public void run() {
      change(false);
    }
  }

  final void change(boolean pauses) {
    String path =
        "/processes/%s/pause?tenantId=%s"
            .formatted(
                Endpoint.encoded(InstanceFilter.filled("PROCESS", process)),
                Endpoint.encoded(InstanceFilter.filled("--tenant", tenant.id())));
    boolean isAlready = isAlready(pauses);
    JsonNode answer = pauses ? server.put(path, Json.object()) : server.delete(path);
    if (output.tookJson(answer)) return;
    String name = Table.printable(process);
    if (isAlready && pauses) output.say("Nothing to do: process %s is already paused", name);
    else if (isAlready)
      output.say(
          "Nothing to do: process %s is not paused as a whole. For its jobs or start timers, use 'skep job resume' or 'skep timer resume'",
          name);
    else output.say("%s process %s", pauses ? "Paused" : "Resumed", name);
  }

  /// False if that is not known, because the caller may not read the process's usage.
  private boolean isAlready(boolean isPaused) {
    try {
      return new ProcessUsageList(server.get("/process-usage"))
          .items().stream()
              .filter(item -> item.processDefinitionId().equals(process))
              .filter(item -> item.tenantId().equals(tenant.id()))
              .anyMatch(item -> item.hasPausedSince() == isPaused);
    } catch (Problem.Refusal _) {
      return false;
    }
  }
}
