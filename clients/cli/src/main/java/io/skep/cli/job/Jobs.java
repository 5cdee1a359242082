package io.skep.cli.job;

import io.skep.api.Search;
import io.skep.api.model.JobPage;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "jobs", description = "Lists jobs: what waits for workers, and what they have.")
public final class Jobs implements Runnable {
  @Option(names = "--type", paramLabel = "TYPE", description = "Only those of this type")
  private @Nullable String type;

  @Option(
      names = "--state",
      paramLabel = "STATE",
      description = "Such as CREATED, FAILED, TIMED_OUT, ERROR_THROWN, COMPLETED")
  private @Nullable String state;

  @Option(names = "--instance", paramLabel = "KEY", description = "Only those of this instance")
  private @Nullable String instance;

  @Option(names = "--limit", paramLabel = "N", description = "How many at most: 50")
  private int limit = 50;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var answer =
        new Search("jobs")
            .where("type", type)
            .where("state", state == null ? null : state.toUpperCase(Locale.ROOT))
            .where("processInstanceKey", instance)
            .newestFirst("jobKey")
            .limit(limit)
            .ask(server, JobPage::new);
    var table =
        new Table(
            "KEY",
            "TYPE",
            "STATE",
            "RETRIES",
            "WORKER",
            "ELEMENT",
            "INSTANCE",
            "ERROR",
            "NEXT TRY");
    for (var item : answer.items())
      table.row(
          item.jobKey(),
          item.type(),
          item.state(),
          item.retries(),
          item.worker(),
          item.elementId(),
          item.processInstanceKey(),
          item.errorMessage(),
          item.nextRetryTime());
    output.page(answer, answer.page(), table, "There are no such jobs");
  }
}
