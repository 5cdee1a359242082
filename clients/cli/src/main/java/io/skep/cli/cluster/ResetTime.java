package io.skep.cli.cluster;

import io.skep.api.model.TimeResets;
import io.skep.cli.connection.Monitoring;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "reset-time",
    description =
        "Resets partition time to the brokers' clocks after a wrong clock moved it ahead. Correct the clocks first.")
public final class ResetTime implements Runnable {
  @Option(names = "--partition", paramLabel = "ID", description = "Reset only this partition")
  private @Nullable Integer partitionId;

  @Mixin private Monitoring monitoring;
  @Mixin private Output output;

  @Override
  public void run() {
    String query = partitionId == null ? "" : "?partitionId=" + partitionId;
    var answer = new TimeResets(monitoring.send("POST", "/cluster/reset-time" + query, null));
    if (output.tookJson(answer)) return;
    var table = new Table("PARTITION", "PREVIOUS TIME", "TIME");
    for (var each : answer.partitions())
      table.row(each.partitionId(), Output.time(each.previousTime()), Output.time(each.time()));
    output.table(table);
  }
}
