package io.skep.cli.event;

import io.skep.api.Json;
import io.skep.api.model.BroadcastSignal;
import io.skep.cli.argument.Tenant;
import io.skep.cli.argument.Values;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "broadcast", description = "Broadcasts a signal.")
public final class Broadcast implements Runnable {
  @Parameters(paramLabel = "SIGNAL", description = "Signal name, as in the model")
  private String name;

  @Mixin private Values variables;
  @Mixin private Tenant tenant;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    var body = Json.object();
    body.put("signalName", name);
    body.put("tenantId", tenant.id());
    body.set("variables", variables.read());
    var answer = new BroadcastSignal(server.post("/signals/broadcast", body));
    if (!output.tookJson(answer)) output.say("Broadcast %s", answer.signalKey());
  }
}
