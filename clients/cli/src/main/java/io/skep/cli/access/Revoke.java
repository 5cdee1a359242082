package io.skep.cli.access;

import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "revoke", description = "Deletes an authorization.")
public final class Revoke implements Runnable {
  @Parameters(
      paramLabel = "KEY",
      description = "Authorization key, as listed by 'skep access explain OWNER'")
  private long key;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (!output.tookJson(server.delete("/authorizations/" + key))) output.say("Revoked %d", key);
  }
}
