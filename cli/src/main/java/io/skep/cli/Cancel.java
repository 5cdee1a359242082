package io.skep.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.StringJoiner;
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
    var missing = new StringJoiner(", ");
    for (long key : keys) {
      try {
        var answer =
            server.post(
                "/process-instances/" + key + "/cancellation",
                JsonNodeFactory.instance.objectNode());
        if (!output.tookJson(answer)) output.say("Cancelled %d", key);
      } catch (Problem.Refusal e) {
        // One that has ended meanwhile is no reason to let the others run.
        if (!e.isNotFound()) throw e;
        missing.add(Long.toString(key));
      }
    }
    if (missing.length() > 0)
      throw new Problem(
          "Expected keys of instances that run, but there is none with %s. 'skep instances' lists them"
              .formatted(missing));
  }
}
