package io.skep.cli.job;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.api.model.JobTypeSetting;
import io.skep.cli.argument.Tenant;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// What the commands that pause and resume jobs have in common.
public abstract class JobPause implements Runnable {

  @Option(names = "--type", paramLabel = "TYPE", description = "All jobs of this type")
  private @Nullable String type;

  @Option(
      names = "--process",
      paramLabel = "ID",
      description = "All jobs of this process, in all its versions")
  private @Nullable String process;

  @Mixin private Tenant tenant;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Command(
      name = "pause-jobs",
      description =
          "Pauses job activation for a job type or a process. Workers can finish the jobs that they already activated.")
  public static final class Begin extends JobPause {
    @Override
    public void run() {
      change(true);
    }
  }

  @Command(
      name = "resume-jobs",
      description = "Resumes job activation for a job type or a process.")
  public static final class End extends JobPause {
    @Override
    public void run() {
      change(false);
    }
  }

  final void change(boolean pauses) {
    if (type != null && process == null)
      change(pauses, JobControls.path("job-types", type, "/pause", tenant), "type " + type);
    else if (process != null && type == null)
      change(
          pauses, JobControls.path("paused-processes", process, "", tenant), "process " + process);
    else
      throw new Problem.Misuse(
          type == null ? "Add --type or --process" : "Use either --type or --process, not both");
  }

  private void change(boolean pauses, String path, String what) {
    var before = SettingsBefore.read(server, tenant);
    boolean isAlready =
        type != null
            ? before.isAlready(pauses, type, JobTypeSetting::isPaused)
            : before.isProcessAlready(pauses, requireNonNull(process));
    JsonNode answer = pauses ? server.put(path, Json.object()) : server.delete(path);
    if (output.tookJson(answer)) return;
    if (isAlready)
      output.say(
          "Nothing to do: the jobs of %s are %s paused",
          Table.printable(what), pauses ? "already" : "not");
    else output.say("%s the jobs of %s", pauses ? "Paused" : "Resumed", Table.printable(what));
  }
}
