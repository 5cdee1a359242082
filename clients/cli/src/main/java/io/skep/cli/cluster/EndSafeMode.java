package io.skep.cli.cluster;

import io.skep.cli.connection.Monitoring;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "resume",
    description =
        "Ends safe mode on all partitions, so that processes start and advance again. First cancel or pause what has filled the heap. Paused processes stay paused.")
public final class EndSafeMode implements Runnable {
  @Mixin private Monitoring monitoring;
  @Mixin private Output output;

  @Override
  public void run() {
    if (!output.tookJson(monitoring.send("POST", "/cluster/end-safe-mode", null)))
      output.say("No partition is in safe mode now");
  }
}
