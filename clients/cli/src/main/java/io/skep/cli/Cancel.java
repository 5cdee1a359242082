package io.skep.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "cancel", description = "Cancels instances.")
final class Cancel implements Runnable {
  @Mixin private Selection selection;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    selection.apply(Action.CANCEL, "Cancelled", server, output);
  }
}
