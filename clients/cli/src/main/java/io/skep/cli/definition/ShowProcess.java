package io.skep.cli.definition;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.ProcessDefinition;
import io.skep.cli.argument.Tenant;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "show-process",
    description = "Shows the versions of a process, with their states and running instances.")
public final class ShowProcess implements Runnable {
  @Parameters(paramLabel = "PROCESS", description = "Process ID")
  private String process;

  @Mixin private Tenant tenant;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var versions = ProcessVersions.read(process, tenant.id(), server);
    ObjectNode answer = Json.object();
    answer.set("items", Json.array(versions.all()));
    ObjectNode running = answer.putObject("runningInstances");
    for (ProcessDefinition each : versions.all())
      running.put(each.processDefinitionKey(), versions.runningIn(each));
    if (output.tookJson(answer)) return;
    String name = versions.all().getLast().name();
    output.say("%s%n", Table.whole(name.isEmpty() ? process : name + " (" + process + ")"));
    versions.print(versions.all(), server, output);
  }
}
