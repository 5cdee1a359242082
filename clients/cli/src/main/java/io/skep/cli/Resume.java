package io.skep.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "resume", description = "Has suspended instances go on.")
final class Resume implements Runnable {
  @Mixin private Selection selection;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    selection.apply(Action.RESUME, "Resumed", server, output);
  }
}
