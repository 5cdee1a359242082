package io.skep.cli.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.skep.api.Search;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "job", description = "Shows a job with its next try and its errors so far.")
public final class Job implements Runnable {
  @Parameters(paramLabel = "KEY", description = "Of the job")
  private long key;

  @Option(names = "--retry-now", description = "Ends its back-off instead")
  private boolean retryNow;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (retryNow) retry();
    else show();
  }

  private void retry() {
    String path = "/jobs/%d/retry".formatted(key);
    if (!output.tookJson(server.post(path, JsonNodeFactory.instance.objectNode())))
      output.say("Job %d waits for a worker", key);
  }

  private void show() {
    JsonNode job = new Search("jobs").where("jobKey", key).ask(server).path("items").path(0);
    if (job.isMissingNode())
      throw new Problem(
          "Expected a job with the key %d, but there is none. 'skep jobs' lists them"
              .formatted(key));
    if (output.tookJson(job)) return;
    output.say(
        "Job %d of type %s at %s in instance %s: %s, %s retries left",
        key,
        Table.printable(Output.text(job, "type")),
        Table.printable(Output.text(job, "elementId")),
        Output.text(job, "processInstanceKey"),
        Output.words(job, "state"),
        Output.text(job, "retries"));
    if (job.hasNonNull("nextRetryTime"))
      output.say("Next try at %s", Output.text(job, "nextRetryTime"));
    JsonNode failures = job.path("failures");
    if (failures.isEmpty()) return;
    var table = new Table("FAILURE", "TIME", "RETRIES", "ERROR");
    long number = job.path("failureCount").asLong() - failures.size();
    for (JsonNode failure : failures)
      table.wholeRow(
          Long.toString(++number),
          Output.text(failure, "time"),
          Output.text(failure, "retries"),
          // Clients send stack traces, which --json has.
          Output.text(failure, "message").strip().lines().findFirst().orElse(""));
    output.say("");
    output.table(table);
  }
}
