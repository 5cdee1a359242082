package io.skep.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "delete",
    description = "Deletes instances that have ended from the history, for good.")
final class Delete implements Runnable {
  @Mixin private Selection selection;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    selection.apply(Action.DELETE, "Deleted", server, output);
  }
}
