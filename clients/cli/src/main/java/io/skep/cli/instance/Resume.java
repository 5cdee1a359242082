package io.skep.cli.instance;

import io.skep.cli.batch.Action;
import io.skep.cli.batch.Selection;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "resume",
    description = {
      "Resumes suspended instances.",
      "Reports and skips a key to which the command does not apply."
    })
public final class Resume implements Runnable {
  @Mixin private Selection selection;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    selection.apply(Action.RESUME, "Resumed", server, output);
  }
}
