package io.skep.cli.event;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.skep.cli.argument.Tenant;
import io.skep.cli.argument.Values;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "broadcast", description = "Broadcasts a signal to all who listen.")
public final class Broadcast implements Runnable {
  @Parameters(paramLabel = "SIGNAL", description = "Its name, as in the model")
  private String name;

  @Mixin private Values variables;
  @Mixin private Tenant tenant;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var body = JsonNodeFactory.instance.objectNode();
    body.put("signalName", name);
    body.put("tenantId", tenant.id());
    body.set("variables", variables.read());
    JsonNode answer = server.post("/signals/broadcast", body);
    if (!output.tookJson(answer)) output.say("Broadcast %s", answer.path("signalKey").asText());
  }
}
