package io.skep.cli.event;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.api.model.TriggeredTimer;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "fire", description = "Fires timers now. A cycle keeps its next due date.")
public final class Fire implements Runnable {
  @Mixin private TimerSelection selection;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    JsonNode answer = selection.apply("trigger", Json.object(), "Fire", server, output);
    if (answer != null)
      output.say("Fired the timer in instance %s", new TriggeredTimer(answer).processInstanceKey());
  }
}
