package io.skep.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "suspend", description = "Has instances stand still until they are resumed.")
final class Suspend implements Runnable {
  @Mixin private Selection selection;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    selection.apply(Action.SUSPEND, "Suspended", server, output);
  }
}
