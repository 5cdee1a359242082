package io.skep.cli.instance;

import io.skep.api.Json;
import io.skep.cli.batch.Action;
import io.skep.cli.batch.Selection;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "cancel",
    description = {
      "Cancels process instances.",
      "Reports and skips a key to which the command does not apply."
    })
public final class Cancel implements Runnable {
  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Why the instances are canceled; each keeps it as a note")
  private @Nullable String reason;

  @Mixin private Selection selection;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    var more = Json.object();
    if (reason != null) more.put("reason", reason);
    selection.apply(Action.CANCEL, more, "Canceled", server, output);
  }
}
