package io.skep.cli.instance;

import io.skep.api.Json;
import io.skep.cli.argument.Values;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "set", description = "Sets variables of an instance or of one of its elements.")
public final class SetVariables implements Runnable {
  @Parameters(paramLabel = "KEY", description = "Process instance key or element instance key")
  private long key;

  @Option(
      names = "--local",
      description =
          "Set the variables in this scope only, without propagating them to parent scopes")
  private boolean local;

  @Mixin private Values variables;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (variables.isEmpty())
      throw new Problem.Misuse("Expected variables to set, such as -s amount=20, but got none");
    var body = Json.object();
    body.set("variables", variables.read());
    body.put("local", local);
    var answer = server.put("/element-instances/" + key + "/variables", body);
    if (!output.tookJson(answer)) output.say("Set");
  }
}
