package io.skep.cli.job;

import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "job", description = "Shows a job with its next retry and previous errors.")
public final class Job implements Runnable {
  @Parameters(paramLabel = "KEY", description = "Job key")
  private long key;

  @Option(names = "--retry-now", description = "End the job's backoff so that it is retried now")
  private boolean retryNow;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (retryNow) retry();
    else show();
  }

  private void retry() {
    String path = "/jobs/%d/retry".formatted(key);
    if (!output.tookJson(server.post(path, Json.object())))
      output.say("Job %d is waiting for a worker", key);
  }

  private void show() {
    var job = new Search("jobs").where("jobKey", key).first(server, io.skep.api.model.Job::new);
    if (job == null)
      throw new Problem("No job has the key %d. 'skep job list' lists them".formatted(key));
    if (output.tookJson(job)) return;
    output.say(
        "Job %d of type %s at %s in instance %s: %s, %s %s left",
        key,
        Table.printable(job.type()),
        Table.printable(job.elementId()),
        job.processInstanceKey(),
        Output.words(job.state()),
        job.retries(),
        job.retries() == 1 ? "retry" : "retries");
    if (job.hasNextRetryTime()) output.say("Next retry at %s", Output.time(job.nextRetryTime()));
    var failures = job.failures();
    if (failures.isEmpty()) return;
    var table = new Table("FAILURE", "TIME", "RETRIES", "ERROR");
    long number = job.failureCount() - failures.size();
    for (var failure : failures)
      table.wholeRow(
          ++number,
          Output.time(failure.time()),
          failure.retries(),
          // Clients send stack traces, which --json has.
          failure.message().strip().lines().findFirst().orElse(""));
    output.say("");
    output.table(table);
  }
}
