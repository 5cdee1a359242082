package io.skep.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "cancel", description = "Cancels instances.")
final class Cancel implements Runnable {
  @Parameters(arity = "1..*", paramLabel = "KEY", description = "Of the instances")
  private List<Long> keys;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    for (long key : keys) {
      var answer =
          server.post(
              "/process-instances/" + key + "/cancellation", JsonNodeFactory.instance.objectNode());
      if (!output.tookJson(answer)) output.say("Cancelled %d", key);
    }
  }
}
